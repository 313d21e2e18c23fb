package org.chancery.features.city.twin.ingest;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import org.chancery.testkit.FuzzHarness;
import org.junit.jupiter.api.Test;

/** Fuzzes the broker's two decoders. Like the broker, it stops at the first packet that does not decode. */
class MqttFuzzTest implements FuzzHarness.FuzzTarget {

    @Test
    void corpusCausesNoCrash() throws IOException {
        FuzzHarness.replayCorpus(this);
    }

    @Override
    public void parse(byte[] input) {
        EmbeddedChannel frames = new EmbeddedChannel(new MqttFrameDecoder(() -> true));
        EmbeddedChannel packets =
                new EmbeddedChannel(new MqttDecoder(MqttPackets.MAX_PACKET_BYTES, MqttPackets.MAX_CLIENT_ID_LENGTH));
        try {
            int half = input.length / 2;
            frames.writeInbound(Unpooled.wrappedBuffer(input, 0, half));
            frames.writeInbound(Unpooled.wrappedBuffer(input, half, input.length - half));
            boolean decoded = true;
            while (decoded && !frames.inboundMessages().isEmpty()) {
                packets.writeInbound(frames.<ByteBuf>readInbound());
                MqttMessage message = packets.readInbound();
                decoded = message != null && message.decoderResult().isSuccess();
                ReferenceCountUtil.release(message);
            }
        } catch (TooLongFrameException expected) {
            // the documented rejection
        } finally {
            frames.finishAndReleaseAll();
            packets.finishAndReleaseAll();
        }
    }
}
