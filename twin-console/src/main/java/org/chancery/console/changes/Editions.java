package org.chancery.console.changes;

import com.vaadin.flow.router.QueryParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;

/** Finds the revisions that a user may compare, and their titles. */
record Editions(Bench bench, Actor actor, Locale locale) {

    /** Older revisions are offered only if they are named. */
    private static final int LATEST = 30;

    /** @throws EngineException.NotFound if the text is not a revision reference */
    static Edition parse(String text) {
        return Edition.parse(text).orElseThrow(() -> new EngineException.NotFound("edition", ""));
    }

    /**
     * Returns a permalink to a comparison.
     *
     * @param before empty to compare against no files
     */
    static String address(Optional<Edition> before, Edition after, String... more) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        before.ifPresent(edition -> parameters.put("before", List.of(edition.text())));
        parameters.put("after", List.of(after.text()));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], List.of(more[i + 1]));
        }
        return "workbench/compare?" + new QueryParameters(parameters).getQueryString();
    }

    /** Deployed versions have no scenarios, so one compared with a draft gets the draft's initial scenarios. */
    Side side(boolean earlier, Optional<Edition> edition, Optional<Edition> other) {
        if (edition.isEmpty()) {
            return new Side(earlier, t("changes.nothing"), ModelFiles.of(Map.of()), Map.of());
        }
        ModelFiles files = drafts().files(actor, edition.get());
        if (edition.get() instanceof Edition.Deployed && other.orElse(null) instanceof Edition.Drafted revision) {
            files = files.with(drafts().files(actor, new Edition.Drafted(revision.draft(), 1))
                    .ending(ModelFiles.SCENARIO));
        }
        return new Side(earlier, title(edition.get()), files, OpenDraft.texts(files, service(edition.get()), locale));
    }

    /**
     * Maps {@link Edition#text()} to titles for these revisions, the others of their drafts, and their services'
     * versions.
     */
    Map<String, String> around(List<Edition> editions) {
        Map<String, String> offered = new LinkedHashMap<>();
        for (Edition edition : editions) {
            if (edition instanceof Edition.Drafted drafted) {
                Drafts.Draft draft = drafts().draft(actor, drafted.draft());
                drafts().timeline(actor, draft.id()).stream()
                        .filter(one -> !one.name().isEmpty()
                                || one.number() > draft.revision() - LATEST
                                || one.number() == drafted.revision())
                        .forEach(one ->
                                offered.put(new Edition.Drafted(draft.id(), one.number()).text(), title(draft, one)));
            }
        }
        List<String> services = editions.stream().map(this::service).toList();
        bench.engine().models().versions().stream()
                .filter(version -> services.contains(version.key()))
                .map(version -> new Edition.Deployed(version.key(), version.version()))
                .forEach(version -> offered.put(version.text(), title(version)));
        return offered;
    }

    String service(Edition edition) {
        return switch (edition) {
            case Edition.Deployed deployed -> deployed.service();
            case Edition.Drafted drafted ->
                drafts().draft(actor, drafted.draft()).service();
        };
    }

    private String title(Edition edition) {
        return switch (edition) {
            case Edition.Deployed deployed ->
                t("changes.version", deployed.version(), bench.service(deployed.service(), locale));
            case Edition.Drafted drafted ->
                t(
                        "changes.revision",
                        drafted.revision(),
                        drafts().draft(actor, drafted.draft()).title());
        };
    }

    private String title(Drafts.Draft draft, Drafts.Revision revision) {
        return t("changes.revision", revision.number(), revision.name().isEmpty() ? draft.title() : revision.name());
    }

    private Drafts drafts() {
        return bench.workbench().drafts();
    }

    private String t(String key, Object... parameters) {
        return bench.texts().getTranslation(key, locale, parameters);
    }
}
