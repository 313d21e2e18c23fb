package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.accounts.BankScheduler;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.features.exchange.HttpTransport;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Checks which of the demo's beans a node defines. None of them is created. */
class DemoConfigurationTest {

    private static final String DEMO_PACKAGE = "org.chancery.demo.";

    private static final List<Class<?>> NODE_WITH_ALL_FEATURES = List.of(
            Engine.class, BankScheduler.class, HttpTransport.class, OfficeService.Settings.class, TwinNode.class);

    private final List<String> configurations =
            ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                    .filter(name -> name.startsWith(DEMO_PACKAGE))
                    .toList();

    @Test
    void demoHasAllOfThem() throws ClassNotFoundException {
        assertThat(demoBeans("demo", NODE_WITH_ALL_FEATURES)).isNotEmpty().containsAll(configurations);
    }

    @Test
    void productionHasNone() throws ClassNotFoundException {
        assertThat(demoBeans("prod", NODE_WITH_ALL_FEATURES)).isEmpty();
    }

    @Test
    void logOnlyNodeHasNone() throws ClassNotFoundException {
        assertThat(demoBeans("demo", List.of())).isEmpty();
    }

    /** Returns the class names of the demo's beans, on a node that has beans of these types. */
    private List<String> demoBeans(String profile, List<Class<?>> types) throws ClassNotFoundException {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment().setActiveProfiles(profile);
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
            types.forEach(type -> context.registerBeanDefinition(type.getName(), new RootBeanDefinition(type)));
            for (String name : configurations) {
                context.register(Class.forName(name));
            }
            context.refresh();
            return Stream.of(context.getBeanDefinitionNames())
                    .map(name -> context.getType(name).getName())
                    .filter(name -> name.startsWith(DEMO_PACKAGE))
                    .toList();
        }
    }
}
