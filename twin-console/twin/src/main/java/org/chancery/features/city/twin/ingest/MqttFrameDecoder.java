package org.chancery.features.city.twin.ingest;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.mqtt.MqttMessageType;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Splits a stream into packets by their remaining length (MQTT 5, 2.1.4). On its own, Netty's decoder would trust the
 * lengths inside a packet, buffering up to 256 MB of properties, and would reparse a packet for every byte that
 * arrives.
 */
final class MqttFrameDecoder extends ByteToMessageDecoder {

    /** The size limit for all packets except publishes from authenticated clients. */
    private static final int MAX_CONTROL_PACKET_BYTES = 4_096;

    private static final int MAX_LENGTH_BYTES = 4;

    private final BooleanSupplier loggedIn;

    MqttFrameDecoder(BooleanSupplier loggedIn) {
        this.loggedIn = loggedIn;
    }

    /** @throws TooLongFrameException as soon as an excessive length is read */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        boolean publish = in.getUnsignedByte(in.readerIndex()) >> 4 == MqttMessageType.PUBLISH.value();
        int limit = publish && loggedIn.getAsBoolean() ? MqttPackets.MAX_PACKET_BYTES : MAX_CONTROL_PACKET_BYTES;
        int remaining = 0;
        for (int digits = 1; digits < in.readableBytes(); digits++) {
            byte digit = in.getByte(in.readerIndex() + digits);
            remaining |= (digit & 0x7f) << 7 * (digits - 1);
            if (remaining > limit || digit < 0 && digits == MAX_LENGTH_BYTES) {
                in.skipBytes(in.readableBytes());
                throw new TooLongFrameException();
            }
            if (digit >= 0) {
                if (in.readableBytes() > digits + remaining) {
                    out.add(in.readRetainedSlice(1 + digits + remaining));
                }
                return;
            }
        }
    }
}
