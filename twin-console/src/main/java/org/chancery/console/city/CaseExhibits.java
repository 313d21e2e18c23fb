package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.EngineException;
import org.chancery.twin.Exhibit;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Provides a case's {@link Exhibit}s as a panel and as downloads. */
@RestController
public class CaseExhibits {

    private final ObjectProvider<Twin> twins;
    private final Texts texts;
    private final OfficeTime time;
    private final People people;
    private final ModelTexts models;

    CaseExhibits(ObjectProvider<Twin> twins, Texts texts, OfficeTime time, People people, ModelTexts models) {
        this.twins = twins;
        this.texts = texts;
        this.time = time;
        this.people = people;
        this.models = models;
    }

    /** @param heading creates a heading of the appropriate level */
    public ExhibitsPanel panel(Function<String, Component> heading) {
        return new ExhibitsPanel(twin(), locale -> new Words(texts, time, people, models, locale), heading);
    }

    @GetMapping("/city-feed/cases/{number}/exhibits/{hash}")
    ResponseEntity<byte[]> file(@PathVariable String number, @PathVariable String hash) {
        Exhibit exhibit = find(number, hash).orElseThrow(() -> new EngineException.NotFound("evidence", number));
        String name = hash + (exhibit.kind() == Exhibit.Kind.EVIDENCE ? ".json" : ".txt");
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(name).build().toString())
                .body(exhibit.text().orElseThrow().getBytes(StandardCharsets.UTF_8));
    }

    private Optional<Exhibit> find(String number, String hash) {
        try {
            return twin().stream()
                    .flatMap(twin -> twin.exhibits(SignedIn.actor(), number).stream())
                    .filter(one -> one.hash().equals(hash) && one.text().isPresent())
                    .findFirst();
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            return Optional.empty();
        }
    }

    private Optional<Twin> twin() {
        return Optional.ofNullable(twins.getIfAvailable());
    }
}
