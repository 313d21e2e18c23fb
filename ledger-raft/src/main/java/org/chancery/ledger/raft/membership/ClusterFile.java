package org.chancery.ledger.raft.membership;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.raft.storage.DataFiles;

/**
 * The {@code data/cluster} file, which lists a cluster's voters and is identical on every node. The first line is
 * {@code chancery-cluster/1 ORIGIN} and the list version. Each voter has a line with its name, address (host:port) and
 * certificate (DER, Base64). Removed nodes follow on {@code gone} lines, since names are never reused, then a
 * {@code standby voter-N} or {@code log-only voter-N} line per node with that role. A node without this file runs all
 * voters itself.
 *
 * @param version number of membership changes applied
 * @param roles by node name; only non-engine roles of listed nodes are retained
 */
public record ClusterFile(
        String origin, long version, List<NodeEntry> nodes, List<RemovedNode> removed, Map<String, NodeRole> roles) {

    private static final String HEADER = "chancery-cluster/1";

    private static final Pattern NODE_LINE = Pattern.compile("(voter-[1-9]\\d?) (\\S+):(\\d{1,5}) (\\S+)");
    private static final Pattern REMOVED_LINE = Pattern.compile("gone (voter-[1-9]\\d?) (voter-[1-9]\\d?|-) (\\S+)");

    /** Creates the initial list of a new cluster. */
    public ClusterFile(String origin, List<NodeEntry> nodes) {
        this(origin, 0, nodes, List.of(), Map.of());
    }

    /**
     * A removed node.
     *
     * @param successor its replacement; the removed node keeps voting until the replacement does
     */
    public record RemovedNode(String id, Optional<String> successor, X509Certificate certificate) {}

    /** A voter's address and certificate. */
    public record NodeEntry(String id, String host, int port, X509Certificate certificate) {

        public String address() {
            return host + ":" + port;
        }

        /** Formats the node for {@link #parse(String)}. */
        String line() {
            return id + " " + address() + " " + base64(certificate);
        }

        /** @throws IllegalArgumentException if the line is not {@code voter-N HOST:PORT CERTIFICATE} */
        static NodeEntry parse(String line) {
            Matcher parts = NODE_LINE.matcher(line);
            if (!parts.matches()) {
                throw new IllegalArgumentException("it is not 'voter-N HOST:PORT CERTIFICATE'");
            }
            return new NodeEntry(
                    parts.group(1),
                    parts.group(2),
                    Integer.parseInt(parts.group(3)),
                    ClusterFile.parseCertificate(parts.group(1), parts.group(4)));
        }
    }

    public ClusterFile {
        nodes = List.copyOf(nodes);
        removed = List.copyOf(removed);
        List<String> ids = nodes.stream().map(NodeEntry::id).toList();
        roles = roles.entrySet().stream()
                .filter(role -> ids.contains(role.getKey()) && role.getValue() != NodeRole.ENGINE)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the name of the listed or removed node that has this certificate. */
    public Optional<String> findVoter(Certificate certificate) {
        return Stream.concat(
                        nodes.stream()
                                .filter(node -> node.certificate().equals(certificate))
                                .map(NodeEntry::id),
                        removed.stream()
                                .filter(node -> node.certificate().equals(certificate))
                                .map(RemovedNode::id))
                .findFirst();
    }

    public static Path pathIn(Path data) {
        return data.resolve("cluster");
    }

    /**
     * @return empty for a standalone node
     * @throws LedgerException.Unavailable if the file is invalid, with the line number
     */
    public static Optional<ClusterFile> read(Path data) {
        return DataFiles.readText(pathIn(data)).map(text -> parse(pathIn(data), text));
    }

    /**
     * @param reason explains why the shared state cannot be changed on a single node
     * @throws LedgerException.Unavailable if the directory belongs to a cluster node
     */
    public static void requireStandalone(Path data, String reason) {
        if (read(data).isPresent()) {
            throw new LedgerException.Unavailable(
                    data + " belongs to a node of a cluster. " + reason + ". Nothing was changed");
        }
    }

    /** @throws LedgerException.Unavailable if the text is invalid, with the line number */
    public static ClusterFile parse(Path file, String text) {
        List<String> lines = text.lines().toList();
        String[] header = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ");
        if (header.length < 2
                || header.length > 3
                || !header[0].equals(HEADER)
                || header.length == 3 && !header[2].matches("\\d{1,9}")) {
            throw unusable(file, 1, "it does not begin with '" + HEADER + " ORIGIN'");
        }
        List<NodeEntry> nodes = new ArrayList<>();
        List<RemovedNode> removed = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Map<String, NodeRole> roles = new HashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            String[] fields = lines.get(i).split(" ", 2);
            Optional<NodeRole> role = NodeRole.of(fields[0]);
            if (role.isPresent() && fields.length == 2 && ids.contains(fields[1])) {
                roles.put(fields[1], role.get());
                continue;
            }
            try {
                Matcher removal = REMOVED_LINE.matcher(lines.get(i));
                if (removal.matches()) {
                    removed.add(new RemovedNode(
                            removal.group(1),
                            Optional.of(removal.group(2)).filter(id -> !id.equals("-")),
                            parseCertificate(removal.group(1), removal.group(3))));
                } else {
                    nodes.add(NodeEntry.parse(lines.get(i)));
                }
                String id =
                        removal.matches() ? removal.group(1) : nodes.getLast().id();
                if (!ids.add(id)) {
                    throw new IllegalArgumentException(id + " is named twice");
                }
            } catch (IllegalArgumentException e) {
                throw unusable(file, i + 1, e.getMessage());
            }
        }
        return new ClusterFile(header[1], header.length == 3 ? Long.parseLong(header[2]) : 0, nodes, removed, roles);
    }

    private static X509Certificate parseCertificate(String id, String text) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(text)));
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the certificate of " + id + " cannot be read", e);
        }
    }

    private static LedgerException.Unavailable unusable(Path file, int line, String reason) {
        return new LedgerException.Unavailable(file + " cannot be used, line " + line + ": " + reason
                + ". Nothing was started; fix that line. If you copy the file from another node instead, run"
                + " './chancery join --renew' here before the next start: a group key added in the meantime"
                + " would be missing otherwise");
    }

    /** Writes the file atomically. It is world-readable, as it holds no secrets. */
    public void write(Path data) {
        DataFiles.writePublic(pathIn(data), text().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the file's content. */
    public String text() {
        StringBuilder text = new StringBuilder(HEADER + " " + origin + (version == 0 ? "" : " " + version) + "\n");
        nodes.forEach(node -> text.append(node.line()).append('\n'));
        removed.forEach(one -> text.append("gone ")
                .append(one.id())
                .append(' ')
                .append(one.successor().orElse("-"))
                .append(' ')
                .append(base64(one.certificate()))
                .append('\n'));
        new TreeMap<>(roles).forEach((id, role) -> text.append(role.label() + " " + id + '\n'));
        return text.toString();
    }

    /** Returns a node's role; the default is {@link NodeRole#ENGINE}. */
    public NodeRole role(String id) {
        return roles.getOrDefault(id, NodeRole.ENGINE);
    }

    public List<String> idsWithRole(NodeRole role) {
        return nodes.stream().map(NodeEntry::id).filter(id -> role(id) == role).toList();
    }

    public Optional<NodeEntry> findNode(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    private static String base64(X509Certificate certificate) {
        return Base64.getEncoder().encodeToString(MemberKey.encode(certificate));
    }

    public boolean isRemoved(String id) {
        return removed.stream().anyMatch(one -> one.id().equals(id));
    }

    /** Returns the certificates of the current nodes. */
    public Set<X509Certificate> certificates() {
        return nodes.stream().map(NodeEntry::certificate).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether all nodes use loopback addresses, so that losing this machine's disk loses the log. */
    public boolean isSingleMachine() {
        return nodes.stream().allMatch(node -> isLoopback(node.host()));
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
