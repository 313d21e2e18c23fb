package org.chancery.ledger.raft;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.ledger.Backup;
import org.chancery.ledger.raft.ClusterFile.Place;

/**
 * Sends an admitted node its initial files: the log and group keys, the node list and the top-level files of the data
 * directory, which are the same on all nodes except for {@code node.*}. The response is encrypted for the certificate
 * in the membership change, so only that node can read it.
 *
 * <p>Plaintext format: number of files (2), then for each its path in the data directory (UTF), length (4) and bytes.
 */
record Admission(Path data, NodeList nodes, VoterFolder own, SharedKeys keys) {

    /** The request topic; the payload is the node's name. */
    static final String TOPIC = "admission";

    /** In bytes. */
    private static final long LONGEST_FILE = 2 << 20;

    static final String ACCOUNTS = "accounts.json";

    /** Directory of the office's holiday calendars, used to compute deadlines. */
    private static final String CALENDARS = "calendars/";

    byte[] answer(byte[] question) {
        String id = new String(question, StandardCharsets.UTF_8);
        // Read the list first: the keys may be newer than it (the log updates it later), but never older.
        ClusterFile list = nodes.now();
        Place place = list.place(id).orElseThrow(() -> new IllegalArgumentException("there is no node " + id));
        return MemberKey.wrap(MemberKey.publicKey(place.certificate()), info(id), files(list, place));
    }

    static byte[] info(String id) {
        return ("chancery admission v1 " + id).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] files(ClusterFile list, Place place) {
        Map<String, byte[]> files = new TreeMap<>();
        String folder = place.id() + "/keys/";
        alike(data).forEach(file -> files.put(file.getFileName().toString(), read(file)));
        in(data.resolve(CALENDARS))
                .filter(file -> name(file).endsWith(".csv"))
                .forEach(file -> files.put(CALENDARS + file.getFileName(), read(file)));
        logKeys(own.keys()).forEach(file -> files.put(folder + file.getFileName(), read(file)));
        files.put(folder + own.groupKeys().getFileName(), keys.groupKeysFor(place.id(), place.certificate()));
        files.put(ClusterFile.in(data).getFileName().toString(), list.text().getBytes(StandardCharsets.UTF_8));
        return write(files);
    }

    /** Returns whether a file determines whom a node trusts or which deadlines it promises. */
    static boolean decides(String file) {
        return file.equals(ACCOUNTS)
                || file.startsWith(CALENDARS)
                || file.equals("cluster")
                || file.equals("officers.vkey")
                || file.equals(AdmittedKeys.PUBLIC)
                || file.endsWith(".policy");
    }

    private static List<Path> alike(Path data) {
        return in(data).filter(
                        file -> !name(file).startsWith("node.") && !name(file).startsWith("group."))
                .filter(file -> !name(file).equals(Backup.SETTINGS))
                .toList();
    }

    private static List<Path> logKeys(Path keys) {
        return in(keys).filter(file -> name(file).startsWith("log")).toList();
    }

    private static Stream<Path> in(Path folder) {
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files
                    .filter(Files::isRegularFile)
                    .filter(file -> !name(file).endsWith(".new") && !name(file).endsWith(".tmp"))
                    .filter(file ->
                            file.toFile().length() <= LONGEST_FILE || name(file).equals(ACCOUNTS))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /** Reads a file. An oversized accounts file is sent as empty, which a real one never is. */
    private static byte[] read(Path file) {
        if (file.toFile().length() > LONGEST_FILE) {
            return new byte[0];
        }
        return VoterFolder.read(file).orElseThrow();
    }

    static byte[] write(Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeShort(files.size());
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.writeUTF(file.getKey());
                out.writeInt(file.getValue().length);
                out.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes the files by path. Accepts only top-level files, {@code calendars} and the node's {@code keys}. */
    static Map<String, byte[]> read(String id, byte[] plain) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(plain))) {
            int count = in.readUnsignedShort();
            for (int i = 0; i < count; i++) {
                String path = in.readUTF();
                if (!path.matches(
                        "(" + id + "/keys/)?[\\w.-]*\\w[\\w.-]*|" + CALENDARS + "[^/\\\\\\p{Cntrl}]+\\.csv")) {
                    throw new IOException("a member sent an unexpected file: " + path);
                }
                files.put(path, in.readNBytes(in.readInt()));
            }
        }
        return files;
    }
}
