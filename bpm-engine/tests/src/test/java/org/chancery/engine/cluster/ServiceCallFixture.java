package org.chancery.engine.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceProxies;

/** Captures service calls without executing them. */
final class ServiceCallFixture {

    private ServiceCallFixture() {}

    /** Returns the call that the block makes. The method must not return a primitive. */
    static <T> ServiceCall capture(Class<T> service, Consumer<T> block) {
        List<ServiceCall> calls = new ArrayList<>();
        block.accept(new ServiceProxies(type -> type, call -> {
                    calls.add(call);
                    return null;
                })
                .service(service));
        return calls.getFirst();
    }
}
