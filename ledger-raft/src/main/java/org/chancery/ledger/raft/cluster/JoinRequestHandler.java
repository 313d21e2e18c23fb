package org.chancery.ledger.raft.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterFile.NodeEntry;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.transport.NodeFilesCodec;

/**
 * Sends an admitted node its initial files: the log and group keys, the node list and the top-level files of the data
 * directory, which are the same on all nodes except for {@code node.*}. The response is encrypted for the certificate
 * in the membership change, so only that node can read it.
 */
public record JoinRequestHandler(
        Path data, ClusterNodeRegistry nodes, VoterDirectory voterDirectory, GroupKeyManager keys) {

    /** The request topic; the payload is the node's name. */
    public static final String TOPIC = "admission";

    /** In bytes. */
    private static final long MAX_FILE_BYTES = 2 << 20;

    /** Returns the encrypted files for the node named in the request. */
    public byte[] handle(byte[] request) {
        String id = new String(request, StandardCharsets.UTF_8);
        // Read the list first: the keys may be newer than it (the log updates it later), but never older.
        ClusterFile list = nodes.current();
        NodeEntry node = list.findNode(id).orElseThrow(() -> new IllegalArgumentException("there is no node " + id));
        return MemberKey.wrap(MemberKey.publicKey(node.certificate()), info(id), collectFiles(list, node));
    }

    static byte[] info(String id) {
        return ("chancery admission v1 " + id).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] collectFiles(ClusterFile list, NodeEntry node) {
        Map<String, byte[]> files = new TreeMap<>();
        String directory = node.id() + "/keys/";
        sharedFiles(data).forEach(file -> files.put(file.getFileName().toString(), read(file)));
        listFiles(data.resolve(NodeFilesCodec.CALENDARS))
                .filter(file -> name(file).endsWith(".csv"))
                .forEach(file -> files.put(NodeFilesCodec.CALENDARS + file.getFileName(), read(file)));
        logKeys(voterDirectory.keys()).forEach(file -> files.put(directory + file.getFileName(), read(file)));
        files.put(
                directory + voterDirectory.groupKeys().getFileName(), keys.groupKeysFor(node.id(), node.certificate()));
        files.put(ClusterFile.pathIn(data).getFileName().toString(), list.text().getBytes(StandardCharsets.UTF_8));
        return NodeFilesCodec.encode(files);
    }

    /** Returns whether a file determines whom a node trusts or which deadlines it promises. */
    static boolean isCritical(String file) {
        return file.startsWith(NodeFilesCodec.CALENDARS)
                || file.equals("cluster")
                || file.equals("officers.vkey")
                || file.equals(JoinLogKeyInstaller.PUBLIC_KEYS_FILE)
                || file.endsWith(".policy");
    }

    private static List<Path> sharedFiles(Path data) {
        return listFiles(data)
                .filter(file -> !name(file).startsWith("node.") && !name(file).startsWith("group."))
                .filter(file -> !name(file).equals(VoterDirectory.RESTORED_SETTINGS))
                .toList();
    }

    private static List<Path> logKeys(Path keys) {
        return listFiles(keys).filter(file -> name(file).startsWith("log")).toList();
    }

    private static Stream<Path> listFiles(Path directory) {
        return DataFiles.list(directory)
                .filter(Files::isRegularFile)
                .filter(file -> !name(file).endsWith(".new") && !name(file).endsWith(".tmp"))
                .filter(file -> file.toFile().length() <= MAX_FILE_BYTES);
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static byte[] read(Path file) {

        return DataFiles.read(file).orElseThrow();
    }
}
