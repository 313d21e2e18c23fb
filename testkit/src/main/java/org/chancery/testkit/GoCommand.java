package org.chancery.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the Go programs that tests use as independent verifiers. They build in GOPATH mode, without network access. */
public final class GoCommand {

    /** Our own Go packages, relative to the directory of any top-level module. */
    private static final Path SHARED_PACKAGES = GeneratedPage.repositoryRoot().resolve("ledger-raft/src/test/go");

    private GoCommand() {}

    /** Prepares {@code go} with these arguments. Standard error is merged into standard output. */
    public static ProcessBuilder of(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(Tool.GO.path().toString()), Stream.of(arguments))
                                .toList())
                .redirectErrorStream(true);
        builder.environment().put("GO111MODULE", "off");
        builder.environment().put("GOFLAGS", "");
        builder.environment()
                .put(
                        "GOPATH",
                        SHARED_PACKAGES + File.pathSeparator + libraryRoot().orElseThrow());
        return builder;
    }

    /** The entry of {@code GOPATH}, or the default location, that holds the sources of {@code golang.org/x/mod}. */
    static Optional<Path> libraryRoot() {
        return Stream.concat(
                        ToolLocator.searchPath("GOPATH"),
                        Stream.of(Path.of(System.getProperty("user.home"), "go"), Path.of("/usr/share/gocode")))
                .filter(root -> Files.isDirectory(root.resolve("src/golang.org/x/mod/sumdb")))
                .findFirst();
    }
}
