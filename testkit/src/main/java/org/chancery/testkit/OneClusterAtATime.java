package org.chancery.testkit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps the classes that run a whole cluster under load from overlapping, even in different JVMs. Two of them on two cores
 * miss Raft's heartbeats, and then fail for that reason alone.
 */
public final class OneClusterAtATime implements BeforeAllCallback, AfterAllCallback {

    private FileChannel file;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        file = FileChannel.open(
                Path.of(System.getProperty("java.io.tmpdir"), "chancery-cluster.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        file.lock();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        file.close();
    }
}
