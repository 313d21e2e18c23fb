package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.StaticApplicationContext;

class LiveChangesTest {

    @Test
    void beforeDatabasesClose_aReadingIsLetFinishAndNoOtherBegins() throws Exception {
        List<String> happened = new CopyOnWriteArrayList<>();
        UI page = new UI();
        AutoCloseable nothing = () -> {};
        try (LiveChanges live = new LiveChanges(answering(Engine.class, nothing), answering(Shards.class, List.of()))) {
            live.beside(
                    page,
                    () -> {
                        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                        return happened.add("slow reading");
                    },
                    read -> {},
                    failure -> {});
            live.after(Duration.ofHours(1), () -> happened.add("put off"));

            live.onApplicationEvent(new ContextClosedEvent(new StaticApplicationContext()));
            happened.add("databases close");

            live.beside(page, () -> happened.add("late reading"), read -> {}, failure -> {});
            live.after(Duration.ZERO, () -> happened.add("late refresh"));
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        assertThat(happened).containsExactly("slow reading", "databases close");
    }

    private static <T> T answering(Class<T> face, Object answer) {
        return face.cast(
                Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (self, method, given) -> answer));
    }
}
