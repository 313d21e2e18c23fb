package org.chancery.perf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the whole application inside the benchmark process. Uses reflection to avoid compiling against the console. */
public record EmbeddedApplication(AutoCloseable context) implements AutoCloseable {

    /** Starts the demo profile on a free port. */
    public static EmbeddedApplication start(Path data, String... settings) throws ReflectiveOperationException {
        String[] all = Stream.concat(
                        Stream.of(
                                "--server.port=0",
                                "--spring.profiles.active=demo",
                                "--demo.outbox=false",
                                "--chancery.data=" + data),
                        Stream.of(settings))
                .toArray(String[]::new);
        return new EmbeddedApplication((AutoCloseable) Class.forName("org.springframework.boot.SpringApplication")
                .getMethod("run", Class.class, String[].class)
                .invoke(null, Class.forName("org.chancery.Application"), all));
    }

    public <T> T bean(Class<T> type) throws ReflectiveOperationException {
        return type.cast(context.getClass().getMethod("getBean", Class.class).invoke(context, type));
    }

    public String baseUrl() throws ReflectiveOperationException {
        Class<?> settings = Class.forName("org.springframework.core.env.Environment");
        return "http://127.0.0.1:"
                + settings.getMethod("getProperty", String.class).invoke(bean(settings), "local.server.port");
    }

    @Override
    public void close() throws IOException {
        try {
            context.close();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
