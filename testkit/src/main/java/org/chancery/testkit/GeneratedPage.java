package org.chancery.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Keeps a committed documentation page equal to the text that a test generates from the code. */
public final class GeneratedPage {

    private static final String REGENERATE = "chancery.regenerate";

    private GeneratedPage() {}

    /**
     * Fails if the page is missing or differs from {@code content}, ignoring the style of line endings. With
     * {@code -Dchancery.regenerate}, writes the page instead.
     *
     * @param pathFromRepoRoot for example {@code docs/reference/metrics.md}
     */
    public static void assertCurrent(String pathFromRepoRoot, String content) {
        String caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .getCallerClass()
                .getSimpleName();
        boolean regenerate = !System.getProperty(REGENERATE, "false").equals("false");
        check(repositoryRoot().resolve(pathFromRepoRoot), content, regenerate, caller);
    }

    /** Returns the nearest directory, at or above the working directory, that holds the Maven wrapper. */
    public static Path repositoryRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isRegularFile(directory.resolve("mvnw"))) {
                return directory;
            }
        }
        throw new IllegalStateException(start + " is not inside the repository");
    }

    static void check(Path page, String content, boolean regenerate, String testClass) {
        try {
            if (regenerate) {
                Files.createDirectories(page.getParent());
                Files.writeString(page, content);
                return;
            }
            String remedy = "Regenerate it with: ./chancery test " + testClass + " -D" + REGENERATE;
            if (!Files.exists(page)) {
                throw new AssertionError(page + " is missing. " + remedy);
            }
            int line = Arrays.mismatch(
                    Files.readString(page).lines().toArray(), content.lines().toArray());
            if (line >= 0) {
                throw new AssertionError(page + " is out of date from line " + (line + 1) + ". " + remedy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
