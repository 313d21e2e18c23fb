package org.chancery.ledger.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class PeerRpcTest {

    @Test
    void pooledThreadDoesNotKeepItsCreatorsClassLoader() throws IOException {
        Thread creator = Thread.currentThread();
        ClassLoader original = creator.getContextClassLoader();
        try (URLClassLoader webServer = new URLClassLoader(new URL[0])) {
            creator.setContextClassLoader(webServer);

            Thread pooled =
                    ((ThreadPoolExecutor) PeerRpc.EXECUTOR).getThreadFactory().newThread(() -> {});

            assertThat(pooled.getContextClassLoader()).isSameAs(PeerRpc.class.getClassLoader());
        } finally {
            creator.setContextClassLoader(original);
        }
    }
}
