package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A client for another cluster node's witness, over the group's connections. It follows C2SP tlog-witness: the request
 * is a body or a path, and the response is the status, a line feed and the body.
 *
 * @param member the node that runs the witness
 */
record ClusterWitnessClient(ClusterMessaging messaging, String member, WitnessKey key) implements RemoteWitnessClient {

    private static final String TOPIC = "add-checkpoint";
    private static final String FILE_TOPIC = "witness-file";
    private static final String FILES_TOPIC = "witness-files";
    private static final int MAX_FILES = 200;

    /** Keeps a batch within one message. */
    private static final int MAX_BATCH_CHARS = 800_000;

    /** Separates the paths of a batch, and its files. Signed notes contain no control character but line feeds. */
    private static final String SEPARATOR = "\0";

    private static final String NOT_FOUND = "404\n";
    private static final String OK = "200\n";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A follower learns of a commit shortly after the leader has signed it. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Exposes the local witness to the other nodes. */
    static void serve(ClusterMessaging messaging, Witness witness, Function<String, LogStore> replicas) {
        WitnessResources files = new WitnessResources(witness);
        messaging.registerHandler(
                TOPIC,
                body -> encode(cosignIfCommitted(witness, body, replicas)).getBytes(StandardCharsets.UTF_8));
        messaging.registerHandler(
                FILE_TOPIC,
                path -> files.read(new String(path, StandardCharsets.UTF_8))
                        .map(OK::concat)
                        .orElse(NOT_FOUND)
                        .getBytes(StandardCharsets.UTF_8));
        messaging.registerHandler(FILES_TOPIC, paths -> readBatch(files, paths));
    }

    /** Returns the first files that fit. A missing one is empty. */
    private static byte[] readBatch(WitnessResources files, byte[] paths) {
        AtomicInteger chars = new AtomicInteger();
        return join(split(paths)
                .limit(MAX_FILES)
                .map(path -> files.read(path).orElse(""))
                .takeWhile(file -> chars.addAndGet(file.length()) <= MAX_BATCH_CHARS));
    }

    private static byte[] join(Stream<String> texts) {
        return texts.collect(Collectors.joining(SEPARATOR)).getBytes(StandardCharsets.UTF_8);
    }

    private static Stream<String> split(byte[] batch) {
        return Stream.of(new String(batch, StandardCharsets.UTF_8).split(SEPARATOR));
    }

    /**
     * Cosigns only trees that this node holds itself. Consistency is not enough: every member has the log key, and
     * could append a forged record to its own copy of the log (I4).
     */
    private static AddCheckpointResponse cosignIfCommitted(
            Witness witness, byte[] body, Function<String, LogStore> replicas) {
        try {
            AddCheckpointRequest request = AddCheckpointRequest.parse(body);
            String origin = request.checkpoint().origin();
            Optional<AddCheckpointResponse.Reason> unsigned = witness.checkSignature(origin, request.note());
            if (unsigned.isPresent()) {
                return new AddCheckpointResponse.Rejected(unsigned.get());
            }
            // The witness itself rejects a second root for a size that it has cosigned, and keeps the evidence.
            boolean splitView = witness.cosignedHead(origin)
                    .filter(last -> CheckpointValidator.isSplitView(request.head(), last))
                    .isPresent();
            return splitView || awaitCommitted(request.head(), replicas.apply(origin))
                    ? witness.addCheckpoint(request)
                    : new AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason.NOT_COMMITTED);
        } catch (MalformedTextException e) {
            return new AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason.MALFORMED);
        }
    }

    private static boolean awaitCommitted(TreeHead head, LogStore replica) {
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (replica.size() < head.size() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return replica.size() >= head.size() && replica.root(head.size()).equals(head.root());
    }

    private static String encode(AddCheckpointResponse response) {
        return switch (response) {
            case AddCheckpointResponse.Cosigned(var signature) -> OK + signature.line();
            case AddCheckpointResponse.Conflict(long size) -> "409\n" + size;
            case AddCheckpointResponse.Rejected(var reason) -> reason.status() + "\n" + reason.text();
        };
    }

    @Override
    public AddCheckpointResponse addCheckpoint(AddCheckpointRequest request) {
        String response =
                new String(messaging.request(member, TOPIC, request.render(), TIMEOUT), StandardCharsets.UTF_8);
        int end = response.indexOf('\n');
        String status = response.substring(0, Math.max(0, end));
        String body = response.substring(end + 1);
        return switch (status) {
            case "200" -> new AddCheckpointResponse.Cosigned(HttpWitnessClient.extractSignature(request, key, body));
            case "409" ->
                new AddCheckpointResponse.Conflict(CanonicalParser.number(body)
                        .orElseThrow(() -> new LedgerException.Unavailable(member + " returned 409 without a size")));
            default ->
                throw new LedgerException.Unavailable(
                        "The witness of " + member + " did not cosign: " + status + " " + body);
        };
    }

    @Override
    public Optional<byte[]> read(String path, int maxBytes) throws IOException {
        byte[] response = requestFile(path);
        String status = new String(response, 0, Math.min(response.length, OK.length()), StandardCharsets.UTF_8);
        if (status.equals(NOT_FOUND)) {
            return Optional.empty();
        }
        if (!status.equals(OK) || response.length > maxBytes + OK.length()) {
            throw new BoundedHttpClient.BadResponseException("the witness of " + member + " sent an invalid response");
        }
        return Optional.of(Arrays.copyOfRange(response, OK.length(), response.length));
    }

    @Override
    public Map<String, byte[]> readAll(List<String> paths, int maxBytes) {
        Map<String, byte[]> found = new HashMap<>();
        try {
            Iterator<String> files = paths.size() < 2
                    ? Collections.emptyIterator()
                    : split(messaging.request(member, FILES_TOPIC, join(paths.stream()), TIMEOUT))
                            .iterator();
            paths.forEach(
                    path -> found.put(path, (files.hasNext() ? files.next() : "").getBytes(StandardCharsets.UTF_8)));
        } catch (LedgerException.Unavailable e) {
            return Map.of(); // the next read reports it
        }
        found.values().removeIf(file -> file.length == 0 || file.length > maxBytes);
        return found;
    }

    private byte[] requestFile(String path) throws IOException {
        try {
            return messaging.request(member, FILE_TOPIC, path.getBytes(StandardCharsets.UTF_8), TIMEOUT);
        } catch (LedgerException.Unavailable e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean isMember() {
        return true;
    }
}
