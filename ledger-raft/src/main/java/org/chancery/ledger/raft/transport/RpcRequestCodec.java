package org.chancery.ledger.raft.transport;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Frames RPC requests between members. A prefix distinguishes them from leaf requests ({@link LeafTransfer}). */
public final class RpcRequestCodec {

    private static final byte[] PREFIX = "question:".getBytes(StandardCharsets.US_ASCII);

    private RpcRequestCodec() {}

    /** Encodes a request for the handler of a topic. */
    public static ByteString encode(String topic, byte[] payload) {
        return ByteString.copyFrom(PREFIX)
                .concat(ByteString.copyFromUtf8(topic + "\n"))
                .concat(ByteString.copyFrom(payload));
    }

    /** Returns false for a leaf request. */
    public static boolean isRpcRequest(ByteString request) {
        return request.startsWith(ByteString.copyFrom(PREFIX));
    }

    /**
     * A decoded request.
     *
     * @param sender the name that follows an {@code @} in the topic line
     */
    public record Request(String topic, Optional<String> sender, ByteString payload) {}

    public static Request decode(ByteString request) {
        int end = PREFIX.length;
        while (end < request.size() && request.byteAt(end) != '\n') {
            end++;
        }
        String[] line = request.substring(PREFIX.length, end).toStringUtf8().split("@", 2);
        return new Request(
                line[0], Stream.of(line).skip(1).findFirst(), request.substring(Math.min(end + 1, request.size())));
    }
}
