package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataFilesTest {
    @ParameterizedTest
    @CsvSource({
        "pom.xml, true",
        "data/input.csv, true",
        "src/main/c/target/fast.c, true",
        "corpus/spec.md, true",
        "docs/sample.json, true",
        "data/sample.jar, true",
        "lib/.gitignore, false",
        "lib/docs/guide.html, false",
        "README.md, false",
        "LICENSE, false",
        "docs/picture.svg, false",
        ".github/workflows/ci.yml, false",
        "src/main/java/demo/Library.java, false",
        "lib/target/maven-status/inputFiles.lst, false"
    })
    void shouldCountFilesThatABenchmarkUsuallyReads(final String file, final boolean counts) {
        assertThat(DataFiles.isData(file)).isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({
        "spec.md, corpus/spec.md, true",
        "../corpus/, corpus/spec.md, true",
        "target/tables, lib/target/tables/1.bin, true",
        "docs, bench/docs/spec.md, true",
        "src, src/demo/Library.java, true",
        "c.md, corpus/spec.md, false",
        "target, target/maven-archiver/pom.properties, false",
        "demo, src/demo/Library.java, false",
        "'', README.md, false",
        "/, README.md, false"
    })
    void shouldSeeWhetherATextNamesAFile(final String text, final String file, final boolean names) {
        assertThat(DataFiles.names(text, file)).isEqualTo(names);
    }
}
