package org.chancery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.terminal.CliTerminal;

/** The files that a release wrote, and that all later ones must read. See {@code docs/reference/formats.md}. */
record GoldenRelease(Path directory) {

    record CommandResult(int exitCode, String output) {}

    static List<GoldenRelease> all() throws IOException {
        try (Stream<Path> releases = Files.list(Path.of("src/test/golden"))) {
            return releases.sorted().map(GoldenRelease::new).toList();
        }
    }

    /** Runs a command. An argument that names a golden file stands for that file. */
    CommandResult run(Object... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        int exitCode = ChanceryCommand.create(new CliTerminal(Locale.ENGLISH, out, out, Map.of(), Optional::empty))
                .execute(Stream.of(arguments)
                        .map(String::valueOf)
                        .map(argument -> Files.exists(directory.resolve(argument))
                                ? directory.resolve(argument).toString()
                                : argument)
                        .toArray(String[]::new));
        return new CommandResult(exitCode, output.toString(UTF_8));
    }

    /** @return when the newest file in the archive was written */
    Instant unpack(String archive, Path target) throws IOException {
        Instant newest = Instant.EPOCH;
        try (var tar =
                new TarArchiveInputStream(new ZstdInputStream(Files.newInputStream(directory.resolve(archive))))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isDirectory()) {
                    DataFiles.createOwnerOnly(entry.resolveIn(target));
                } else {
                    Files.copy(tar, entry.resolveIn(target));
                    Files.setPosixFilePermissions(
                            entry.resolveIn(target), PosixFilePermissions.fromString("rw-------"));
                }
                newest = Collections.max(
                        List.of(newest, entry.getLastModifiedTime().toInstant()));
            }
        }
        return newest;
    }
}
