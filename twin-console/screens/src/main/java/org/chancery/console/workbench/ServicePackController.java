package org.chancery.console.workbench;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef.DeployedVersion;
import org.chancery.engine.api.model.ModelRevisionRef.DraftRevision;
import org.chancery.engine.api.node.WorkbenchServices;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports and proposes service packs, for {@code chancery service}. A second person approves in the workbench. */
@RestController
@RequestMapping("/api/packs")
class ServicePackController {

    private final WorkbenchContext context;

    ServicePackController(WorkbenchContext context) {
        this.context = context;
    }

    /** @param archive a ZIP file */
    record ExportedPack(String revision, byte[] archive) {}

    /**
     * @param archive a ZIP file with the whole pack
     * @param effective null for the moment of approval
     */
    record PackProposal(byte[] archive, String reason, LocalDate effective) {

        PackProposal {
            archive = Objects.requireNonNullElse(archive, new byte[0]);
            reason = Objects.toString(reason, "").strip();
        }
    }

    /** @param approvalPath the page on which to approve; empty if there are errors, in which case nothing was saved */
    record PackProposalResult(String approvalPath, List<Finding> errors, List<Finding> warnings) {}

    @Operation(summary = "A service's active version with its scenarios, or one of its drafts")
    @RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
    @GetMapping("/{service}")
    ExportedPack export(@PathVariable String service, @RequestParam(defaultValue = "") String draft)
            throws IOException {
        DraftService drafts = context.workbench().drafts();
        Actor actor = CurrentUser.actor();
        if (draft.isEmpty()) {
            DeployedVersion version =
                    context.activeVersion(service).orElseThrow(() -> new EngineException.NotFound("model", service));
            return new ExportedPack(version.text(), PackArchiveWriter.zip(drafts.filesWithScenarios(actor, version)));
        }
        DraftRevision revision = Optional.of(drafts.get(actor, draft))
                .filter(found -> found.service().equals(service))
                .orElseThrow(() -> new EngineException.NotFound("model", service))
                .latestRevision();
        return new ExportedPack(revision.text(), PackArchiveWriter.zip(drafts.files(actor, revision)));
    }

    @Operation(summary = "Checks a pack, runs its scenarios and proposes it for release")
    @RolesAllowed({"ANALYST", "ADMINISTRATOR"})
    @PostMapping
    PackProposalResult propose(@RequestBody PackProposal proposal) {
        ImportedFileSet pack = unpack(proposal.archive());
        WorkbenchServices workbench = context.workbench();
        Actor actor = CurrentUser.actor();
        ModelCheckService.Result checked = workbench.checks().check(actor, ModelFiles.of(pack.texts()));
        if (!checked.errors().isEmpty()) {
            return new PackProposalResult("", checked.errors(), checked.warnings());
        }
        String service = pack.serviceKey().orElseThrow(() -> new NotPermitted("release.no-process", Map.of()));
        String title = proposal.reason().replaceFirst("(?s)(.{59}).{2,}", "$1…");
        // Starting from the active version shows the approver which scenarios were removed.
        String draft = context.activeVersion(service)
                .map(base -> workbench.drafts().createFromVersion(actor, base, title))
                .orElseGet(() -> workbench.drafts().create(actor, service, title, pack.texts()));
        try {
            DraftRevision revision = replaceFiles(new DraftRevision(draft, 1), pack.texts());
            var terms = new ReleaseService.Terms(
                    proposal.reason(),
                    Optional.ofNullable(proposal.effective()),
                    ReleaseService.MigrationPolicy.KEEP,
                    Optional.empty(),
                    Map.of());
            workbench.releases().propose(actor, terms, workbench.collectEvidence(actor, revision));
        } catch (NotPermitted | EngineException.InvalidInput | EngineException.ModelRefused rejected) {
            workbench.drafts().discard(actor, draft); // otherwise a pipeline would leave a draft on each run
            throw rejected;
        }
        return new PackProposalResult(DraftTab.APPROVAL.url(draft), List.of(), checked.warnings());
    }

    private DraftRevision replaceFiles(DraftRevision first, Map<String, String> files) {
        DraftService drafts = context.workbench().drafts();
        Actor actor = CurrentUser.actor();
        Set<String> removed = new HashSet<>(drafts.files(actor, first).texts().keySet());
        removed.removeAll(files.keySet());
        drafts.save(actor, first, files, removed);
        return drafts.get(actor, first.draft()).latestRevision();
    }

    private static ImportedFileSet unpack(byte[] archive) {
        try {
            return ImportedFileSet.EMPTY.with("pack.zip", archive);
        } catch (ImportedFileSet.ImportException invalid) {
            throw new EngineException.InvalidInput(
                    "archive", "workbench.import." + invalid.getMessage(), Map.of("0", "archive"));
        }
    }
}
