package org.chancery.ledger.raft.transport;

import java.nio.charset.StandardCharsets;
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

    /** Returns the topic line and the payload. */
    public static byte[] body(ByteString request) {
        return request.substring(PREFIX.length).toByteArray();
    }
}
