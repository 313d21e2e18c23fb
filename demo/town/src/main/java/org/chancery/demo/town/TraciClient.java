package org.chancery.demo.town;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A client for the required subset of SUMO's Traffic Control Interface (sumo.dlr.de/docs/TraCI/Protocol.html). Commands
 * are batched, since round trips dominate the cost. Not thread-safe.
 */
final class TraciClient {

    /** An object domain, identified by the code of its "get variable" command. */
    enum Domain {
        SIGNAL(0xa2),
        LANE(0xa3),
        VEHICLE(0xa4),
        EDGE(0xaa),
        SIMULATION(0xab),
        LANE_AREA(0xad);

        private final int getCode;

        Domain(int getCode) {
            this.getCode = getCode;
        }

        Command get(int variable, String id) {
            return new Command(getCode, variable, id, null);
        }

        /** @param value a string, an integer, a double, a string array, a list of these for a compound, or null for none */
        Command set(int variable, String id, Object value) {
            return new Command(getCode + 0x20, variable, id, value);
        }
    }

    record Command(int code, int variable, String id, Object value) {

        boolean isQuery() {
            return code >> 4 == 0xa;
        }
    }

    /** Advances the simulation by one step. Must be the last command in its message. */
    static final Command STEP = new Command(0x02, 0, "", null);

    static final Command CLOSE = new Command(0x7f, 0, "", null);

    static final int MEAN_SPEED = 0x11;
    static final int VEHICLES = 0x12;
    static final int OCCUPANCY = 0x13;
    static final int HALTING = 0x14;
    static final int SET_PHASE = 0x22;
    static final int SWITCH_PROGRAMME = 0x23;
    static final int CURRENT_PHASE = 0x28;
    static final int LOAD_PROGRAMME = 0x2c;
    static final int SPEED = 0x40;
    static final int POSITION = 0x42;
    static final int VEHICLE_CLASS = 0x49;
    static final int EDGES = 0x54;
    static final int SET_EDGES = 0x57;
    static final int ROUTE_INDEX = 0x69;
    static final int DEPARTED = 0x74;
    static final int ARRIVED = 0x7a;
    static final int ADD = 0x85;
    static final int PENDING = 0x94;

    private static final int POSITION_2D = 0x01;
    private static final int INTEGER = 0x09;
    private static final int DOUBLE = 0x0b;
    private static final int STRING = 0x0c;
    private static final int STRING_LIST = 0x0e;
    private static final int COMPOUND = 0x0f;

    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private final DataInputStream in;

    TraciClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /**
     * @return the results of the queries, in order
     * @throws UncheckedIOException if SUMO rejects a command, has exited, or does not respond within a minute
     */
    Values send(List<Command> commands) {
        List<Object> values = new ArrayList<>();
        if (commands.isEmpty()) {
            return new Values(values);
        }
        try {
            socket.getOutputStream().write(encode(commands));
            int length = in.readInt();
            if (length < Integer.BYTES || length > MAX_MESSAGE_BYTES) {
                throw new IOException("Invalid SUMO response length: " + length + " bytes");
            }
            byte[] body = new byte[length - Integer.BYTES];
            in.readFully(body);
            ByteBuffer response = ByteBuffer.wrap(body);
            for (Command command : commands) {
                read(response, command, values);
            }
            return new Values(values);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] encode(List<Command> commands) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(all);
        out.writeInt(0);
        for (Command command : commands) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            write(new DataOutputStream(body), command);
            out.writeByte(0); // the long form of a length, which fits every command
            out.writeInt(1 + Integer.BYTES + body.size());
            body.writeTo(out);
        }
        return ByteBuffer.wrap(all.toByteArray()).putInt(0, all.size()).array();
    }

    private static void write(DataOutputStream out, Command command) throws IOException {
        out.writeByte(command.code);
        if (command == STEP) {
            out.writeDouble(0);
            return;
        }
        if (command == CLOSE) {
            return;
        }
        out.writeByte(command.variable);
        writeText(out, command.id);
        if (command.value != null) {
            writeValue(out, command.value);
        }
    }

    private static void writeValue(DataOutputStream out, Object value) throws IOException {
        switch (value) {
            case Integer number -> {
                out.writeByte(INTEGER);
                out.writeInt(number);
            }
            case Double number -> {
                out.writeByte(DOUBLE);
                out.writeDouble(number);
            }
            case String[] texts -> {
                out.writeByte(STRING_LIST);
                out.writeInt(texts.length);
                for (String text : texts) {
                    writeText(out, text);
                }
            }
            case List<?> parts -> {
                out.writeByte(COMPOUND);
                out.writeInt(parts.size());
                for (Object part : parts) {
                    writeValue(out, part);
                }
            }
            default -> {
                out.writeByte(STRING);
                writeText(out, (String) value);
            }
        }
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static void read(ByteBuffer response, Command command, List<Object> values) throws IOException {
        skipHeader(response);
        int status = response.get();
        String description = readText(response);
        if (status != 0) {
            throw new IOException("SUMO rejected a command: " + description);
        }
        if (command.isQuery()) {
            skipHeader(response);
            response.get();
            readText(response);
            values.add(readValue(response));
        }
    }

    private static void skipHeader(ByteBuffer response) {
        if (response.get() == 0) {
            response.getInt();
        }
        response.get();
    }

    private static Object readValue(ByteBuffer response) throws IOException {
        int type = response.get();
        return switch (type) {
            case POSITION_2D -> new LocalPoint(response.getDouble(), response.getDouble());
            case INTEGER -> (double) response.getInt();
            case DOUBLE -> response.getDouble();
            case STRING -> readText(response);
            case STRING_LIST -> {
                List<String> texts = new ArrayList<>();
                for (int left = response.getInt(); left > 0; left--) {
                    texts.add(readText(response));
                }
                yield texts;
            }
            default -> throw new IOException("SUMO returned a value of unknown type " + type);
        };
    }

    private static String readText(ByteBuffer response) {
        int length = response.getInt();
        String text = new String(response.array(), response.position(), length, UTF_8);
        response.position(response.position() + length);
        return text;
    }

    /** Query results, which must be read in order and with the expected types. */
    static final class Values {

        private final List<Object> values;
        private int next;

        private Values(List<Object> values) {
            this.values = values;
        }

        double nextNumber() {
            return (Double) values.get(next++);
        }

        String nextString() {
            return (String) values.get(next++);
        }

        @SuppressWarnings("unchecked")
        List<String> nextStrings() {
            return (List<String>) values.get(next++);
        }

        LocalPoint nextPoint() {
            return (LocalPoint) values.get(next++);
        }
    }
}
