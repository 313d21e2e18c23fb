package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import jakarta.annotation.security.PermitAll;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.DigitalTwin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Provides a case's {@link CaseArtifact}s as a panel and as downloads. */
@RestController
@PermitAll
public class CaseEvidenceController {

    private final ObjectProvider<DigitalTwin> twins;
    private final MessageBundles texts;
    private final DateTimeFormats time;
    private final DisplayNameResolver people;
    private final ModelTextCache models;

    CaseEvidenceController(
            ObjectProvider<DigitalTwin> twins,
            MessageBundles texts,
            DateTimeFormats time,
            DisplayNameResolver people,
            ModelTextCache models) {
        this.twins = twins;
        this.texts = texts;
        this.time = time;
        this.people = people;
        this.models = models;
    }

    /** @param heading creates a heading of the appropriate level */
    public CaseEvidencePanel panel(Function<String, Component> heading) {
        Supplier<CityDomains> domains = () -> twin().map(DigitalTwin::domains).orElse(CityDomains.BUILT_IN);
        return new CaseEvidencePanel(
                twin(), locale -> new CityFormatter(texts, time, people, models, domains, locale), heading);
    }

    @GetMapping("/city-feed/cases/{number}/exhibits/{hash}")
    ResponseEntity<byte[]> file(@PathVariable String number, @PathVariable String hash) {
        CaseArtifact exhibit = find(number, hash).orElseThrow(() -> new EngineException.NotFound("evidence", number));
        String name = hash + (exhibit.kind() == CaseArtifact.Kind.ORDERS ? ".txt" : ".json");
        return DownloadResponses.text(name, exhibit.text().orElseThrow());
    }

    private Optional<CaseArtifact> find(String number, String hash) {
        try {
            return twin().stream()
                    .flatMap(twin -> twin.artifacts(CurrentUser.actor(), number).stream())
                    .filter(one -> one.hash().equals(hash) && one.text().isPresent())
                    .findFirst();
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            return Optional.empty();
        }
    }

    private Optional<DigitalTwin> twin() {
        return Optional.ofNullable(twins.getIfAvailable());
    }
}
