package org.chancery.perf.ledger;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.chancery.perf.LatencyHistogram;

/**
 * Sends asynchronous puts to the etcd leader over a few gRPC connections without TLS, its native and cheapest
 * interface. Messages follow etcd's {@code rpc.proto}; a put needs two fields.
 */
final class EtcdTarget implements AppendTarget, AutoCloseable {

    private static final MethodDescriptor<byte[], byte[]> PUT = method("etcdserverpb.KV/Put");
    private static final MethodDescriptor<byte[], byte[]> STATUS = method("etcdserverpb.Maintenance/Status");
    private static final int KEY_BYTES = 16;
    private static final int MAX_VALUE = 1 << 20;
    private static final long TIMEOUT_SECONDS = 30;

    private final List<ManagedChannel> channels;
    private final int bytes;
    private final AtomicInteger next = new AtomicInteger();

    /**
     * @param port the leader's loopback port
     * @param bytes the size of a value
     */
    EtcdTarget(int port, int connections, int bytes) {
        if (bytes > MAX_VALUE) {
            throw new IllegalArgumentException("etcd takes values of up to about a megabyte");
        }
        this.channels =
                IntStream.range(0, connections).mapToObj(i -> openChannel(port)).toList();
        this.bytes = bytes;
    }

    private static ManagedChannel openChannel(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /** Returns whether the member on this port is the leader. */
    static boolean isLeader(int port) {
        ManagedChannel channel = openChannel(port);
        try {
            byte[] status = ClientCalls.blockingUnaryCall(
                    channel, STATUS, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS), new byte[0]);
            long member = 0;
            long leader = 0;
            CodedInputStream in = CodedInputStream.newInstance(status);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (tag >>> 3) {
                    case 1 -> member = parseMemberId(in.readByteArray());
                    case 4 -> leader = in.readUInt64();
                    default -> in.skipField(tag);
                }
            }
            return leader != 0 && leader == member;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static long parseMemberId(byte[] header) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(header);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag >>> 3 == 2) {
                return in.readUInt64();
            }
            in.skipField(tag);
        }
        return 0;
    }

    @Override
    public Block run(int outstanding, long nanos) throws InterruptedException {
        LatencyHistogram latencies = new LatencyHistogram();
        Semaphore permits = new Semaphore(outstanding);
        AtomicReference<Optional<Throwable>> failed = new AtomicReference<>(Optional.empty());
        long start = System.nanoTime();
        while (System.nanoTime() < start + nanos && failed.get().isEmpty()) {
            permits.acquire();
            put(permits, latencies, failed);
        }
        if (!permits.tryAcquire(outstanding, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("etcd stopped responding");
        }
        failed.get().ifPresent(e -> {
            throw new IllegalStateException("a put was rejected", e);
        });
        return Block.of(latencies, System.nanoTime() - start);
    }

    private void put(Semaphore permits, LatencyHistogram latencies, AtomicReference<Optional<Throwable>> failed) {
        ManagedChannel channel = channels.get(Math.floorMod(next.getAndIncrement(), channels.size()));
        long sentAt = System.nanoTime();
        ClientCalls.asyncUnaryCall(
                channel.newCall(PUT, CallOptions.DEFAULT), createRequest(), new StreamObserver<byte[]>() {
                    @Override
                    public void onNext(byte[] response) {
                        latencies.record(System.nanoTime() - sentAt);
                    }

                    @Override
                    public void onError(Throwable e) {
                        failed.compareAndSet(Optional.empty(), Optional.of(e));
                        permits.release();
                    }

                    @Override
                    public void onCompleted() {
                        permits.release();
                    }
                });
    }

    /** Encodes {@code message PutRequest { bytes key = 1; bytes value = 2; }} with a new key each time, as in a log. */
    private byte[] createRequest() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        byte[] key = ByteBuffer.allocate(KEY_BYTES)
                .putLong(random.nextLong())
                .putLong(random.nextLong())
                .array();
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        byte[] request = new byte
                [CodedOutputStream.computeByteArraySize(1, key) + CodedOutputStream.computeByteArraySize(2, value)];
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(request);
            out.writeByteArray(1, key);
            out.writeByteArray(2, value);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return request;
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .setRequestMarshaller(new ByteArrayMarshaller())
                .setResponseMarshaller(new ByteArrayMarshaller())
                .build();
    }

    private static final class ByteArrayMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
