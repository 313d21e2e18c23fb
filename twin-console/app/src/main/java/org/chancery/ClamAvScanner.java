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
import org.chancery.engine.api.document.VirusScanner;

/**
 * Scans content with the ClamAV daemon over TCP, using {@code INSTREAM} (clamd(8)). Each chunk is prefixed with its
 * length (four bytes, network order), and a zero length ends the stream. Any response other than 'OK' or 'FOUND' is a
 * failure.
 *
 * @param timeout timeout for a whole scan
 */
record ClamAvScanner(String host, int port, Duration timeout) implements VirusScanner {

    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int MAX_RESPONSE_LENGTH = 512;
    private static final Pattern ADDRESS = Pattern.compile("(.+):(\\d{1,5})");
    private static final Pattern FOUND = Pattern.compile("stream: (\\p{Print}+) FOUND");

    /** @throws IllegalArgumentException if the address is not {@code host:port} */
    static ClamAvScanner of(String address, Duration timeout) {
        Matcher parts = ADDRESS.matcher(address.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("chancery.documents.clamd must be host:port, such as 127.0.0.1:3310");
        }
        return new ClamAvScanner(parts.group(1), Integer.parseInt(parts.group(2)), timeout);
    }

    @Override
    public Optional<String> scan(byte[] content) throws IOException {
        String response = send(content);
        Matcher found = FOUND.matcher(response);
        if (found.matches()) {
            return Optional.of(found.group(1));
        }
        if (!response.equals("stream: OK")) {
            throw new IOException("clamd answered '" + response.replaceAll("\\P{Print}", "?") + "'");
        }
        return Optional.empty();
    }

    private String send(byte[] content) throws IOException {
        Socket socket = new Socket();
        // A socket timeout does not interrupt a write to a peer that is not reading.
        Thread watchdog = Thread.startVirtualThread(() -> closeAfterTimeout(socket));
        try (socket) {
            socket.connect(new InetSocketAddress(host, port));
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeBytes("zINSTREAM\0");
            for (int offset = 0; offset < content.length; offset += CHUNK_BYTES) {
                int length = Math.min(CHUNK_BYTES, content.length - offset);
                out.writeInt(length);
                out.write(content, offset, length);
            }
            out.writeInt(0);
            out.flush();
            return readResponse(socket.getInputStream());
        } finally {
            watchdog.interrupt();
        }
    }

    private static String readResponse(InputStream in) throws IOException {
        StringBuilder response = new StringBuilder();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0 || response.length() == MAX_RESPONSE_LENGTH) {
                throw new IOException("unterminated response from clamd");
            }
            response.append((char) next);
        }
        return response.toString();
    }

    private void closeAfterTimeout(Socket socket) {
        try (socket) {
            Thread.sleep(timeout);
        } catch (InterruptedException | IOException finished) {
            return; // the scan has finished and reports its own result
        }
    }
}
