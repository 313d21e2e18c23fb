package org.chancery.ledger.raft;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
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
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeRole;

/**
 * The {@code data/cluster} file, which lists a cluster's voters and is identical on every node. The first line is
 * {@code chancery-cluster/1 ORIGIN} and the list version. Each voter has a line with its name, address (host:port) and
 * certificate (DER, Base64). Removed nodes follow on {@code gone} lines, since names are never reused, then a
 * {@code standby voter-N} or {@code log-only voter-N} line per node with that role. A node without this file runs all
 * voters itself.
 *
 * @param number number of membership changes applied
 * @param roles by node name; only non-engine roles of listed nodes are retained
 */
record ClusterFile(String origin, long number, List<Place> places, List<Gone> gone, Map<String, NodeRole> roles) {

    private static final String HEAD = "chancery-cluster/1";

    private static final Pattern LINE = Pattern.compile("(voter-[1-9]\\d?) (\\S+):(\\d{1,5}) (\\S+)");
    private static final Pattern GONE = Pattern.compile("gone (voter-[1-9]\\d?) (voter-[1-9]\\d?|-) (\\S+)");

    /** Creates the initial list of a new cluster. */
    ClusterFile(String origin, List<Place> places) {
        this(origin, 0, places, List.of(), Map.of());
    }

    /**
     * A removed node.
     *
     * @param successor its replacement; the removed node keeps voting until the replacement does
     */
    record Gone(String id, Optional<String> successor, X509Certificate certificate) {}

    /** A voter's address and certificate. */
    record Place(String id, String host, int port, X509Certificate certificate) {

        String address() {
            return host + ":" + port;
        }

        /** Formats the node for {@link #parse(String)}. */
        String line() {
            return id + " " + address() + " " + base64(certificate);
        }

        /** @throws IllegalArgumentException if the line is not {@code voter-N HOST:PORT CERTIFICATE} */
        static Place parse(String line) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) {
                throw new IllegalArgumentException("it is not 'voter-N HOST:PORT CERTIFICATE'");
            }
            return new Place(
                    parts.group(1),
                    parts.group(2),
                    Integer.parseInt(parts.group(3)),
                    ClusterFile.certificate(parts.group(1), parts.group(4)));
        }
    }

    ClusterFile {
        places = List.copyOf(places);
        gone = List.copyOf(gone);
        List<String> ids = places.stream().map(Place::id).toList();
        roles = roles.entrySet().stream()
                .filter(role -> ids.contains(role.getKey()) && role.getValue() != NodeRole.ENGINE)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static Path in(Path data) {
        return data.resolve("cluster");
    }

    /**
     * @return empty for a standalone node
     * @throws LedgerException.Unavailable if the file is invalid, with the line number
     */
    static Optional<ClusterFile> read(Path data) {
        return VoterFolder.read(in(data)).map(bytes -> parse(in(data), new String(bytes, StandardCharsets.UTF_8)));
    }

    /**
     * @param why explains why the shared state cannot be changed on a single node
     * @throws LedgerException.Unavailable if the directory belongs to a cluster node
     */
    static void requireNone(Path data, String why) {
        if (read(data).isPresent()) {
            throw new LedgerException.Unavailable(
                    data + " belongs to a node of a cluster. " + why + ". Nothing was changed", null);
        }
    }

    /** @throws LedgerException.Unavailable if the text is invalid, with the line number */
    static ClusterFile parse(Path file, String text) {
        List<String> lines = text.lines().toList();
        String[] head = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ");
        if (head.length < 2
                || head.length > 3
                || !head[0].equals(HEAD)
                || head.length == 3 && !head[2].matches("\\d{1,9}")) {
            throw unusable(file, 1, "it does not begin with '" + HEAD + " ORIGIN'");
        }
        List<Place> places = new ArrayList<>();
        List<Gone> gone = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Map<String, NodeRole> roles = new HashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            String[] words = lines.get(i).split(" ", 2);
            Optional<NodeRole> role = NodeRole.of(words[0]);
            if (role.isPresent() && words.length == 2 && ids.contains(words[1])) {
                roles.put(words[1], role.get());
                continue;
            }
            try {
                Matcher removed = GONE.matcher(lines.get(i));
                if (removed.matches()) {
                    gone.add(new Gone(
                            removed.group(1),
                            Optional.of(removed.group(2)).filter(id -> !id.equals("-")),
                            certificate(removed.group(1), removed.group(3))));
                } else {
                    places.add(Place.parse(lines.get(i)));
                }
                String id =
                        removed.matches() ? removed.group(1) : places.getLast().id();
                if (!ids.add(id)) {
                    throw new IllegalArgumentException(id + " is named twice");
                }
            } catch (IllegalArgumentException e) {
                throw unusable(file, i + 1, e.getMessage());
            }
        }
        return new ClusterFile(head[1], head.length == 3 ? Long.parseLong(head[2]) : 0, places, gone, roles);
    }

    private static X509Certificate certificate(String id, String text) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(text)));
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the certificate of " + id + " cannot be read", e);
        }
    }

    private static LedgerException.Unavailable unusable(Path file, int line, String why) {
        return new LedgerException.Unavailable(
                file + " cannot be used, line " + line + ": " + why
                        + ". Nothing was started; fix that line. If you copy the file from another node instead, run"
                        + " './chancery join --renew' here before the next start: a group key added in the meantime"
                        + " would be missing otherwise",
                null);
    }

    /** Writes the file atomically. It is world-readable, as it holds no secrets. */
    void write(Path data) {
        VoterFolder.writePublic(in(data), text().getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        StringBuilder text = new StringBuilder(HEAD + " " + origin + (number == 0 ? "" : " " + number) + "\n");
        places.forEach(place -> text.append(place.line()).append('\n'));
        gone.forEach(one -> text.append("gone ")
                .append(one.id())
                .append(' ')
                .append(one.successor().orElse("-"))
                .append(' ')
                .append(base64(one.certificate()))
                .append('\n'));
        new TreeMap<>(roles).forEach((id, role) -> text.append(role.word() + " " + id + '\n'));
        return text.toString();
    }

    NodeRole role(String id) {
        return roles.getOrDefault(id, NodeRole.ENGINE);
    }

    List<String> having(NodeRole role) {
        return places.stream().map(Place::id).filter(id -> role(id) == role).toList();
    }

    Optional<Place> place(String id) {
        return places.stream().filter(place -> place.id().equals(id)).findFirst();
    }

    private static String base64(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a parsed certificate", e);
        }
    }

    boolean isGone(String id) {
        return gone.stream().anyMatch(one -> one.id().equals(id));
    }

    Set<X509Certificate> certificates() {
        return places.stream().map(Place::certificate).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether all nodes use loopback addresses, so that losing this machine's disk loses the log. */
    boolean onOneMachine() {
        return places.stream().allMatch(place -> isLoopback(place.host()));
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
