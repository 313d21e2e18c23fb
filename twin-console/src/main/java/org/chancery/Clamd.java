package org.chancery;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.VirusScanner;

/**
 * Scans content with the ClamAV daemon over TCP, using {@code INSTREAM} (clamd(8)). Each chunk is prefixed with its
 * length (four bytes, network order), and a zero length ends the stream. Any response other than 'OK' or 'FOUND' is a
 * failure.
 *
 * @param patience timeout for a whole scan
 */
record Clamd(String host, int port, Duration patience) implements VirusScanner {

    private static final int CHUNK = 64 * 1024;
    private static final int LONGEST_ANSWER = 512;
    private static final Pattern ADDRESS = Pattern.compile("(.+):(\\d{1,5})");
    private static final Pattern FOUND = Pattern.compile("stream: (\\p{Print}+) FOUND");

    /** @throws IllegalArgumentException if the address is not {@code host:port} */
    static Clamd at(String address, Duration patience) {
        Matcher parts = ADDRESS.matcher(address.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("chancery.documents.clamd must be host:port, such as 127.0.0.1:3310");
        }
        return new Clamd(parts.group(1), Integer.parseInt(parts.group(2)), patience);
    }

    @Override
    public Optional<String> scan(byte[] content) throws IOException {
        String answer = ask(content);
        Matcher found = FOUND.matcher(answer);
        if (found.matches()) {
            return Optional.of(found.group(1));
        }
        if (!answer.equals("stream: OK")) {
            throw new IOException("clamd answered '" + answer.replaceAll("\\P{Print}", "?") + "'");
        }
        return Optional.empty();
    }

    private String ask(byte[] content) throws IOException {
        Socket socket = new Socket();
        // A socket timeout does not interrupt a write to a peer that is not reading.
        Thread watch = Thread.startVirtualThread(() -> closeInTime(socket));
        try (socket) {
            socket.connect(new InetSocketAddress(host, port));
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeBytes("zINSTREAM\0");
            for (int at = 0; at < content.length; at += CHUNK) {
                int length = Math.min(CHUNK, content.length - at);
                out.writeInt(length);
                out.write(content, at, length);
            }
            out.writeInt(0);
            out.flush();
            return answer(socket.getInputStream());
        } finally {
            watch.interrupt();
        }
    }

    private static String answer(InputStream in) throws IOException {
        StringBuilder answer = new StringBuilder();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0 || answer.length() == LONGEST_ANSWER) {
                throw new IOException("unterminated response from clamd");
            }
            answer.append((char) next);
        }
        return answer.toString();
    }

    private void closeInTime(Socket socket) {
        try (socket) {
            Thread.sleep(patience);
        } catch (InterruptedException | IOException over) {
            return; // the scan has finished and reports its own result
        }
    }
}
