package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a unit with its drop-ins and its files of variables, or the output of {@code systemctl cat}. */
final class SystemdUnit {
    private static final Pattern SETTING = Pattern.compile("(?m)^\\h*+(ExecStart|Environment(File)?)\\h*+=");
    private static final Pattern SPECIFIER = Pattern.compile("%[%a-zA-Z]");
    private static final String SUFFIX = ".service";

    private final Map<String, List<String>> settings = new HashMap<>();
    /** The name of the unit, without its suffix. */
    private final String name;

    private SystemdUnit(final Path file) {
        final String fileName = String.valueOf(file.getFileName());
        name = fileName.endsWith(SUFFIX) ? fileName.replace(SUFFIX, "") : "etcd";
    }

    static boolean matches(final String text) {
        return text.contains("[Service]") && SETTING.matcher(text).find();
    }

    static List<EtcdLaunch> read(final Path file, final String text) {
        final SystemdUnit unit = new SystemdUnit(file).add(text);
        dropIns(file).forEach(dropIn -> InputFile.parse(dropIn, unit::add));
        return unit.launches();
    }

    private static List<Path> dropIns(final Path file) {
        final List<Path> folders = new ArrayList<>(List.of(Path.of(file + ".d")));
        if (file.toAbsolutePath().normalize().toString().matches("(/usr)?/lib/systemd/system/.*")) {
            folders.add(Path.of("/etc/systemd/system", file.getFileName() + ".d"));
        }
        folders.removeIf(Files::notExists);
        final Map<Path, Path> byName = new TreeMap<>();
        for (final Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(each -> each.toString().endsWith(".conf"))
                        .forEach(each -> byName.put(each.getFileName(), each));
            } catch (final IOException e) {
                throw new IllegalArgumentException(
                        "the drop-ins cannot be read: reason=" + e + "; check the permissions", e);
            }
        }
        return List.copyOf(byName.values());
    }

    private SystemdUnit add(final String text) {
        final List<String> lines = (text + "\n\n").lines().map(String::strip).toList();
        final StringBuilder joined = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            final String line = lines.get(i);
            if (line.matches("[#;].*")) {
                continue;
            }
            if (line.endsWith("\\\\") || (joined.isEmpty() && !line.matches("|\\[.*]|\\w[\\w-]*+\\h*+=.*"))) {
                throw new IllegalArgumentException("not a line of a unit: line=" + (i + 1)
                        + "; write NAME=VALUE, and end each continued line with one backslash");
            }
            joined.append(line);
            if (line.endsWith("\\")) {
                joined.setCharAt(joined.length() - 1, ' ');
            } else {
                set(joined.toString().split("=", 2));
                joined.setLength(0);
            }
        }
        return this;
    }

    private void set(final String[] assignment) {
        final List<String> values = values(assignment[0].strip());
        if (assignment.length == 1 || assignment[1].isBlank()) {
            values.clear();
        } else {
            values.add(SPECIFIER
                    .matcher(assignment[1].strip())
                    .replaceAll(found -> Matcher.quoteReplacement(specifier(found.group()))));
        }
    }

    /** A specifier that depends on the machine, such as its host name, becomes an unknown variable. */
    private String specifier(final String text) {
        final String unknown = "$(" + text + ")";
        return switch (text) {
            case "%%" -> "%";
            case "%n" -> name + SUFFIX;
            case "%N" -> name;
            case "%p" -> name.split("@", 2)[0];
            case "%i" -> name.matches(".*@.+") ? name.split("@", 2)[1] : unknown;
            case "%S" -> "/var/lib";
            case "%E" -> "/etc";
            default -> unknown;
        };
    }

    private List<String> values(final String key) {
        return settings.computeIfAbsent(key, any -> new ArrayList<>());
    }

    private List<EtcdLaunch> launches() {
        final EtcdLaunch launch = new EtcdLaunch();
        launch.paths.workIn("/");
        values("WorkingDirectory").forEach(directory -> launch.paths.workIn(directory.replaceFirst("^-", "")));
        values("StateDirectory").forEach(folder -> launch.variables.put("STATE_DIRECTORY", "/var/lib/" + folder));
        Stream.of("BindPaths", "RootDirectory", "RootImage")
                .filter(key -> !values(key).isEmpty())
                .forEach(key -> launch.warnings.add(
                        "all paths, also data.dir, are those inside etcd's unit; compare them with its " + key));
        ShellText.words(String.join(" ", values("Environment"))).stream()
                .map(word -> word.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> launch.variables.put(parts[0], parts[1]));
        values("EnvironmentFile")
                .forEach(file -> launch.include(PathText.parse(file.replaceFirst("^-", "")), file.startsWith("-")));
        final List<String> words = new ArrayList<>();
        for (final String word :
                ShellText.words(String.join(" ", values("ExecStart")).replaceFirst("^[-+!:]+", ""))) {
            final String value = ShellText.expand(word, launch.variables);
            if (!value.matches(EtcdFlags.UNSET_ARGUMENTS)) {
                words.addAll(word.matches("\\$\\w+") ? ShellText.words(value) : List.of(value));
            }
        }
        final StartCommand command = new StartCommand(launch);
        return command.read(words) || command.readUnknown(words) ? List.of(launch) : List.of();
    }
}
