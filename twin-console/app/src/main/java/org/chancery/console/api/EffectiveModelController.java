package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.QueryTimeParser;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.Proof;
import org.chancery.engine.api.workbench.ReleaseService.PublicRelease;
import org.chancery.ledger.Receipt;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the model version that was effective at a given time. Public, as it uses only public records. */
@RestController
@AnonymousAllowed
class EffectiveModelController {

    private final Engine engine;
    private final DateTimeFormats time;
    private final Clock clock;

    EffectiveModelController(Engine engine, DateTimeFormats time, Clock clock) {
        this.engine = engine;
        this.time = time;
        this.clock = clock;
    }

    /** @param at see {@link QueryTimeParser}; defaults to now */
    @Operation(summary = "Returns the version of a service that was effective at a given time, with its proof")
    @GetMapping("/api/services/{service}/in-force")
    EffectiveModel effectiveVersion(@PathVariable String service, @RequestParam Optional<String> at) {
        Instant now = clock.instant();
        Proof proof = at.map(text -> QueryTimeParser.parse(text, time.zone(), now))
                .orElse(Optional.of(now))
                .flatMap(moment -> engine.service(ReleaseService.class).proveActiveVersion(service, moment))
                .orElseThrow(() -> new EngineException.NotFound("model", service));
        Optional<PublicRelease> release = proof.period().release();
        return new EffectiveModel(
                service,
                proof.period().version().version(),
                proof.period().from(),
                proof.period().until(),
                release.map(PublicRelease::reason),
                proof.files().entrySet().stream()
                        .map(file -> toModelFile(file.getKey(), file.getValue()))
                        .toList(),
                release.flatMap(PublicRelease::proposal).map(leaf -> "/api/receipts/" + leaf),
                release.flatMap(PublicRelease::approval).map(leaf -> "/api/receipts/" + leaf),
                proof.deployment().map(Receipt::text),
                proof.successor().map(Receipt::text));
    }

    private static ModelFile toModelFile(String name, String sha256) {
        boolean isPublic = name.endsWith(".bpmn") || name.endsWith(".dmn");
        return new ModelFile(name, sha256, Optional.of("/models/" + sha256).filter(url -> isPublic));
    }

    /**
     * @param proposal URL of the proposal's receipt; likewise {@code approval}
     * @param receipt the receipt of the deployment, whose record contains each file's hash
     * @param successor the receipt of the next version's deployment
     */
    record EffectiveModel(
            String service,
            int version,
            Instant from,
            Optional<Instant> until,
            Optional<String> ground,
            List<ModelFile> files,
            Optional<String> proposal,
            Optional<String> approval,
            Optional<String> receipt,
            Optional<String> successor) {}

    /** @param address the file's URL; empty for forms and texts, which are not public */
    record ModelFile(String name, String sha256, Optional<String> address) {}
}
