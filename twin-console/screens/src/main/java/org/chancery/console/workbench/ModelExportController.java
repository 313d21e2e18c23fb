package org.chancery.console.workbench;

import jakarta.annotation.security.PermitAll;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports all files of a version or draft revision, byte for byte, as a reproducible ZIP archive. */
@RestController
@PermitAll
class ModelExportController {

    private final Engine engine;

    ModelExportController(Engine engine) {
        this.engine = engine;
    }

    static String url(ModelRevisionRef revision) {
        return "exports/model.zip?edition=" + URLEncoder.encode(revision.text(), StandardCharsets.UTF_8);
    }

    @GetMapping("/exports/model.zip")
    ResponseEntity<byte[]> archive(@RequestParam String edition) throws IOException {
        ModelRevisionRef ref =
                ModelRevisionRef.parse(edition).orElseThrow(() -> new EngineException.NotFound("model", edition));
        ModelFiles files = engine.service(DraftService.class).files(CurrentUser.actor(), ref);
        String name = switch (ref) {
            case ModelRevisionRef.DeployedVersion version -> version.service() + "-v" + version.version();
            case ModelRevisionRef.DraftRevision revision ->
                engine.service(DraftService.class)
                                .get(CurrentUser.actor(), revision.draft())
                                .service()
                        + "-draft-r" + revision.revision();
        };
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType("application/zip"))
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(name + ".zip", StandardCharsets.UTF_8)
                                .build()
                                .toString())
                .body(PackArchiveWriter.zip(files));
    }
}
