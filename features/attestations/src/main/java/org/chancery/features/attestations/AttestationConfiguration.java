package org.chancery.features.attestations;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.ProviderException;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.pki.KeyStoreSeals;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Gives the engine its seals, and deploys the shipped services that need them. */
@Configuration(proxyBeanMethods = false)
class AttestationConfiguration {

    @Bean
    ServiceBundleProvider attestationServices() {
        return clock -> ShippedPacks.bundlesFor("attestations", clock);
    }

    @Bean
    OfficeService.Settings officeSettings(Engine engine, AttestationProperties properties, Environment environment) {
        OfficeService.Settings settings = new OfficeService.Settings(
                () -> findUrl(properties, environment),
                loadSeals(properties),
                Optional.of(properties.timeStampUrl())
                        .filter(url -> !url.isEmpty())
                        .map(URI::create)
                        .map(TimeStampAuthority::at));
        engine.service(OfficeService.class).configure(settings);
        return settings;
    }

    /** The port is known only once the server listens. */
    private static String findUrl(AttestationProperties properties, Environment environment) {
        return Stream.of(properties.issuer(), environment.getProperty("chancery.mail.console", ""))
                .filter(url -> !url.isBlank())
                .findFirst()
                .map(url -> url.replaceAll("/+$", ""))
                .orElseGet(() ->
                        environment.resolvePlaceholders("http://localhost:${local.server.port:${server.port:8080}}"));
    }

    private static Optional<SealStore> loadSeals(AttestationProperties properties) {
        if (properties.keyStore().isEmpty() && properties.pkcs11().isEmpty()) {
            return Optional.empty();
        }
        try {
            char[] password =
                    Files.readString(Path.of(properties.passwordFile())).strip().toCharArray();
            SealStore seals = properties.pkcs11().isEmpty()
                    ? KeyStoreSeals.ofFile(Path.of(properties.keyStore()), password)
                    : KeyStoreSeals.ofToken(Path.of(properties.pkcs11()), password);
            return Optional.of(seals);
        } catch (IOException | GeneralSecurityException | ProviderException | InvalidParameterException e) {
            throw new StartupException("The seals cannot be read: " + e.getMessage()
                    + ". Check the settings under chancery.attestations.");
        }
    }
}
