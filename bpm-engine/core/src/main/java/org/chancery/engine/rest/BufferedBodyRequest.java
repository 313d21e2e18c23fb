package org.chancery.engine.rest;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** A request whose body has already been read and is served from memory, once and without a copy. */
public final class BufferedBodyRequest extends HttpServletRequestWrapper {

    private final BufferStream body;
    private final int contentLength;

    BufferedBodyRequest(HttpServletRequest request, byte[] body) {
        this(request, body, body.length);
    }

    /** @param contentLength the length to report; -1 for a chunked request */
    public BufferedBodyRequest(HttpServletRequest request, byte[] body, int contentLength) {
        super(request);
        this.body = new BufferStream(new ByteArrayInputStream(body));
        this.contentLength = contentLength;
    }

    @Override
    public int getContentLength() {
        return contentLength;
    }

    @Override
    public long getContentLengthLong() {
        return contentLength;
    }

    @Override
    public ServletInputStream getInputStream() {
        return body;
    }

    @Override
    public BufferedReader getReader() {
        return new BufferedReader(new InputStreamReader(getInputStream(), StandardCharsets.UTF_8));
    }

    private static final class BufferStream extends ServletInputStream {

        private final ByteArrayInputStream bytes;

        BufferStream(ByteArrayInputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read() {
            return bytes.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return bytes.read(into, offset, length);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new IllegalStateException("asynchronous reads are not supported");
        }
    }
}
