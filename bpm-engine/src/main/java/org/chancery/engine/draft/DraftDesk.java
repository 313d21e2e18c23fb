package org.chancery.engine.draft;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.RecordId;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedModels;

/**
 * Implements the draft service. Its transitions have no case and disclose only the draft id, because an office's plans
 * are not public until they are proposed.
 */
public record DraftDesk(
        Transactions transactions, DeployedModels models, List<ServiceBundle> shipped, InstantSource clock)
        implements Drafts {

    private static final ModelFiles NOTHING = ModelFiles.of(Map.of());

    @Override
    public String begin(Actor actor, Edition.Deployed base, String title) {
        Analysts.mayWrite(actor);
        return first(
                actor,
                base.service(),
                Optional.of(base),
                title,
                models.files(base).with(scenarios(base)));
    }

    private Map<String, String> scenarios(Edition.Deployed base) {
        return transactions
                .run(connection -> new DraftTable(connection)
                        .lastEnacted(base.service())
                        .map(enacted -> new RevisionTable(connection).files(enacted.last())))
                .<Map<String, String>>map(files -> files.ending(ModelFiles.SCENARIO))
                .or(() -> shipped.stream()
                        .filter(service -> service.name().equals(base.service()))
                        .map(ServiceBundle::scenarios)
                        .findFirst())
                .orElse(Map.of());
    }

    @Override
    public String create(Actor actor, String service, String title, Map<String, String> files) {
        Analysts.mayWrite(actor);
        return first(actor, Bounds.service(service), models.inForce(service), title, ModelFiles.of(files));
    }

    private String first(Actor actor, String service, Optional<Edition.Deployed> base, String title, ModelFiles files) {
        String named = Bounds.text(title, LONGEST_NAME);
        Bounds.files(files);
        return making(actor, (connection, id) -> {
            DraftTable drafts = new DraftTable(connection);
            Bounds.atMost(drafts.open().size() + 1, Bounds.MOST_OPEN, "workbench.too-many-drafts");
            Instant now = clock.instant();
            drafts.insert(new Draft(id, service, named, base, State.OPEN, actor.personId(), 1, now));
            List<String> all = RevisionTable.changed(NOTHING, files);
            new RevisionTable(connection)
                    .insert(id, new Revision(1, now, actor.personId(), "", all, Optional.empty()), files);
            tell(connection, transition("model-draft-begun", id));
        });
    }

    @Override
    public void save(Actor actor, Edition.Drafted after, Map<String, String> written, Set<String> removed) {
        write(actor, connection -> {
            Draft draft = edited(connection, actor, after.draft());
            if (draft.revision() != after.revision()) {
                throw new AlreadyDone("workbench.saved-meanwhile", Map.of("at", draft.changedAt()));
            }
            ModelFiles before = new RevisionTable(connection).files(after);
            Map<String, String> files = new HashMap<>(before.with(written).texts());
            files.keySet().removeAll(removed);
            revise(connection, draft, before, ModelFiles.of(files), Optional.empty());
        });
    }

    @Override
    public void restore(Actor actor, Edition.Drafted earlier) {
        write(actor, connection -> {
            Draft draft = edited(connection, actor, earlier.draft());
            RevisionTable revisions = new RevisionTable(connection);
            ModelFiles before = revisions.files(draft.last());
            revise(connection, draft, before, revisions.files(earlier), Optional.of(earlier.revision()));
        });
    }

    private void revise(
            Connection connection, Draft draft, ModelFiles before, ModelFiles after, Optional<Integer> restored) {
        List<String> changed = RevisionTable.changed(before, after);
        if (changed.isEmpty()) {
            return;
        }
        Bounds.files(after);
        int number = draft.revision() + 1;
        Bounds.atMost(number, Bounds.MOST_REVISIONS, "workbench.too-many-revisions");
        Instant now = clock.instant();
        new RevisionTable(connection)
                .insert(draft.id(), new Revision(number, now, draft.editor(), "", changed, restored), after);
        new DraftTable(connection).setRevision(new Edition.Drafted(draft.id(), number), now);
        tell(connection, transition("model-draft-saved", draft.id()).with("revision", number));
    }

    @Override
    public void name(Actor actor, Edition.Drafted revision, String name) {
        write(actor, connection -> {
            edited(connection, actor, revision.draft());
            new RevisionTable(connection).name(revision, Bounds.text(name, LONGEST_NAME));
            tell(connection, transition("model-draft-named", revision.draft()).with("revision", revision.revision()));
        });
    }

    @Override
    public void takeOver(Actor actor, String draft) {
        write(actor, connection -> {
            DraftTable drafts = new DraftTable(connection);
            if (!drafts.lockOpen(draft).editor().equals(actor.personId())) {
                drafts.setEditor(draft, actor.personId());
                tell(connection, transition("model-draft-taken-over", draft));
            }
        });
    }

    @Override
    public void discard(Actor actor, String draft) {
        write(actor, connection -> {
            edited(connection, actor, draft);
            new DraftTable(connection).setState(draft, State.DISCARDED, clock.instant());
            tell(connection, transition("model-draft-discarded", draft));
        });
    }

    @Override
    public String comment(Actor actor, String draft, String file, String element, String text) {
        Analysts.mayRead(actor);
        String said = Bounds.text(text, LONGEST_COMMENT);
        Bounds.atMost(element.length(), Bounds.LONGEST_ID, "workbench.text-length");
        return making(actor, (connection, id) -> {
            Draft open = new DraftTable(connection).lockOpen(draft);
            if (!new RevisionTable(connection).files(open.last()).texts().containsKey(file)) {
                throw new NotFound("file", file);
            }
            CommentTable comments = new CommentTable(connection, draft);
            int place = comments.all().size();
            Bounds.atMost(place + 1, Bounds.MOST_COMMENTS, "workbench.too-many-comments");
            comments.insert(
                    new Comment(
                            id,
                            file,
                            element,
                            said,
                            actor.personId(),
                            clock.instant(),
                            open.revision(),
                            Optional.empty()),
                    place);
            tell(connection, transition("model-draft-commented", draft));
        });
    }

    @Override
    public void resolve(Actor actor, String draft, String comment) {
        write(actor, connection -> {
            new DraftTable(connection).lockOpen(draft);
            CommentTable comments = new CommentTable(connection, draft);
            Comment meant = comments.all().stream()
                    .filter(one -> one.id().equals(comment))
                    .findFirst()
                    .orElseThrow(() -> new NotFound("comment", comment));
            if (meant.resolvedBy().isEmpty()) {
                comments.resolve(comment, actor.personId());
                tell(connection, transition("model-comment-resolved", draft));
            }
        });
    }

    @Override
    public List<Draft> list(Actor actor) {
        Analysts.mayRead(actor);
        return transactions.run(connection -> {
            DraftTable drafts = new DraftTable(connection);
            return Stream.concat(drafts.open().stream(), drafts.closed().stream())
                    .toList();
        });
    }

    @Override
    public Draft draft(Actor actor, String id) {
        Analysts.mayRead(actor);
        return transactions.run(connection -> new DraftTable(connection).get(id));
    }

    @Override
    public List<Revision> timeline(Actor actor, String draft) {
        Analysts.mayRead(actor);
        return transactions.run(connection -> new RevisionTable(connection).all(draft));
    }

    @Override
    public List<Comment> comments(Actor actor, String draft) {
        Analysts.mayRead(actor);
        return transactions.run(connection -> new CommentTable(connection, draft).all());
    }

    @Override
    public ModelFiles files(Actor actor, Edition edition) {
        return switch (edition) {
            case Edition.Deployed version -> {
                if (actor.roles().stream().allMatch(Actor.Role.APPLICANT::equals)) {
                    throw new NotPermitted("workbench.analysts-only", Map.of());
                }
                yield models.files(version);
            }
            case Edition.Drafted revision -> {
                Analysts.mayRead(actor);
                yield transactions.run(connection -> new RevisionTable(connection).files(revision));
            }
        };
    }

    private static Draft edited(Connection connection, Actor actor, String id) {
        Draft draft = new DraftTable(connection).lockOpen(id);
        if (!draft.editor().equals(actor.personId())) {
            throw new NotPermitted("workbench.other-editor", Map.of("by", draft.editor()));
        }
        return draft;
    }

    private void write(Actor actor, Consumer<Connection> change) {
        Analysts.mayWrite(actor);
        act(actor, change);
    }

    private interface Making {
        void make(Connection connection, String id);
    }

    /** @return the id of the record, which is also the id of the created item */
    private String making(Actor actor, Making making) {
        UUID record = ActId.next().orElseGet(UUID::randomUUID);
        String id = RecordId.text(record);
        return ActId.under(record, () -> {
            act(actor, connection -> making.make(connection, id));
            return id;
        });
    }

    private void act(Actor actor, Consumer<Connection> change) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    change.accept(connection);
                    return true;
                }));
    }

    private Transition transition(String type, String draft) {
        return new Transition(type, clock.instant()).with("draft", draft);
    }

    private static void tell(Connection connection, Transition transition) {
        CaseTransitions.annotate(connection, transition);
    }
}
