package org.chancery.console.modeldiff;

import com.vaadin.flow.router.QueryParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService;

/** Finds the revisions that a user may compare, and their titles. */
record RevisionLookup(WorkbenchContext context, Actor actor, Locale locale) {

    /** Older revisions are offered only if they are named. */
    private static final int RECENT_REVISIONS = 30;

    /** @throws EngineException.NotFound if the text is not a revision reference */
    static ModelRevisionRef parse(String text) {
        return ModelRevisionRef.parse(text).orElseThrow(() -> new EngineException.NotFound("edition", ""));
    }

    /**
     * Returns a permalink to a comparison.
     *
     * @param before empty to compare against no files
     */
    static String compareUrl(Optional<ModelRevisionRef> before, ModelRevisionRef after, String... more) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        before.ifPresent(ref -> parameters.put("before", List.of(ref.text())));
        parameters.put("after", List.of(after.text()));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], List.of(more[i + 1]));
        }
        return "workbench/compare?" + new QueryParameters(parameters).getQueryString();
    }

    /** Deployed versions have no scenarios, so one compared with a draft gets the draft's initial scenarios. */
    DiffSide loadSide(boolean earlier, Optional<ModelRevisionRef> ref, Optional<ModelRevisionRef> other) {
        if (ref.isEmpty()) {
            return new DiffSide(earlier, t("changes.nothing"), ModelFiles.of(Map.of()), Map.of());
        }
        ModelFiles files = drafts().files(actor, ref.get());
        if (ref.get() instanceof ModelRevisionRef.DeployedVersion
                && other.orElse(null) instanceof ModelRevisionRef.DraftRevision revision) {
            files = files.with(drafts().files(actor, new ModelRevisionRef.DraftRevision(revision.draft(), 1))
                    .filterBySuffix(ModelFiles.SCENARIO));
        }
        return new DiffSide(earlier, title(ref.get()), files, DraftSession.texts(files, service(ref.get()), locale));
    }

    /**
     * Maps {@link ModelRevisionRef#text()} to titles for these revisions, the others of their drafts, and their
     * services' versions.
     */
    Map<String, String> relatedRevisions(List<ModelRevisionRef> refs) {
        Map<String, String> options = new LinkedHashMap<>();
        for (ModelRevisionRef ref : refs) {
            if (ref instanceof ModelRevisionRef.DraftRevision drafted) {
                DraftService.Draft draft = drafts().get(actor, drafted.draft());
                drafts().revisions(actor, draft.id()).stream()
                        .filter(one -> !one.name().isEmpty()
                                || one.number() > draft.revision() - RECENT_REVISIONS
                                || one.number() == drafted.revision())
                        .forEach(one -> options.put(
                                new ModelRevisionRef.DraftRevision(draft.id(), one.number()).text(),
                                title(draft, one)));
            }
        }
        List<String> services = refs.stream().map(this::service).toList();
        context.engine().models().versions().stream()
                .filter(version -> services.contains(version.key()))
                .map(version -> new ModelRevisionRef.DeployedVersion(version.key(), version.version()))
                .forEach(version -> options.put(version.text(), title(version)));
        return options;
    }

    String service(ModelRevisionRef ref) {
        return switch (ref) {
            case ModelRevisionRef.DeployedVersion deployed -> deployed.service();
            case ModelRevisionRef.DraftRevision drafted ->
                drafts().get(actor, drafted.draft()).service();
        };
    }

    private String title(ModelRevisionRef ref) {
        return switch (ref) {
            case ModelRevisionRef.DeployedVersion deployed ->
                t("changes.version", deployed.version(), context.serviceTitle(deployed.service(), locale));
            case ModelRevisionRef.DraftRevision drafted ->
                t(
                        "changes.revision",
                        drafted.revision(),
                        drafts().get(actor, drafted.draft()).title());
        };
    }

    private String title(DraftService.Draft draft, DraftService.Revision revision) {
        return t("changes.revision", revision.number(), revision.name().isEmpty() ? draft.title() : revision.name());
    }

    private DraftService drafts() {
        return context.workbench().drafts();
    }

    private String t(String key, Object... parameters) {
        return context.texts().getTranslation(key, locale, parameters);
    }
}
