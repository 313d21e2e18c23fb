package org.chancery.engine.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.Command;
import org.chancery.engine.EngineServices;
import org.junit.jupiter.api.Test;

class ServiceRegistryTest {

    public interface Greeter {
        @Command("greeter.greet")
        String greet(String name);

        default String greetBoth(String one, String other) {
            return greet(one) + greet(other);
        }
    }

    public interface SameName {
        @Command("greeter.greet")
        void run();
    }

    public interface UnrecoverableResult {
        @Command("count")
        long count();
    }

    public interface MissingRetryMethod {
        @Command(value = "count", onRetry = "recount")
        long count();
    }

    interface NotPublic {
        void run();
    }

    private final ServiceRegistry registry = new ServiceRegistry();

    @Test
    void eachCallOfADefaultMethodPassesThroughTheChainAndPrintsNoArguments() {
        registry.register(Greeter.class, name -> name + "!");
        List<String> intercepted = new ArrayList<>();
        EngineServices services = registry.proxies(call -> {
            intercepted.add(call.toString());
            return registry.invoke(call);
        });

        assertThat(services.service(Greeter.class).greetBoth("Li", "Wang")).isEqualTo("Li!Wang!");
        assertThat(intercepted).containsExactly("Greeter.greet", "Greeter.greet");
    }

    @Test
    void declarationsThatWouldFailOnlyInAClusterAreRejectedAtStart() {
        registry.register(Greeter.class, name -> name);

        assertThatThrownBy(() -> registry.register(Greeter.class, name -> name))
                .hasMessageContaining("already registered");
        assertThatThrownBy(() -> registry.register(SameName.class, () -> {}))
                .hasMessageContaining("names two commands");
        assertThatThrownBy(() -> registry.register(UnrecoverableResult.class, () -> 1))
                .hasMessageContaining("same return type");
        assertThatThrownBy(() -> registry.register(MissingRetryMethod.class, () -> 1))
                .hasMessageContaining("same parameters");
        assertThatThrownBy(() -> registry.register(NotPublic.class, () -> {})).hasMessageContaining("public interface");
    }

    @Test
    void missingServiceIsReportedWhenItIsLookedUp() {
        assertThatThrownBy(() -> registry.proxies(registry).service(Greeter.class))
                .hasMessageContaining("not provided by any installed module");
    }
}
