package io.balsa.compare.fork;

/** What people read for the two builds of a comparison. Only the files use the {@linkplain ForkRecord#arm names of the arms}. */
public final class Role {
    /** The build that is the reference. */
    public static final String OLD = "old";

    /** The build that is judged. */
    public static final String NEW = "new";

    private Role() {}

    /** Returns the word for an arm. Any other name, such as that of a peer, stays as it is. */
    public static String of(final String arm) {
        return switch (arm) {
            case "A", "A1" -> OLD;
            case "B", "A2" -> NEW;
            default -> arm;
        };
    }
}
