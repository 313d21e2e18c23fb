package org.chancery.engine.papers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Papers;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.rights.CaseRights;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;

/** Manages the documents, comments, form drafts and internal statuses of cases. */
public final class PaperDesk implements Papers {

    private final Transactions transactions;
    private final Folders folders;
    private final Drafts drafts;
    private final Documents documents;
    private final Comments comments;
    private final InternalStatuses statuses;

    /** @param opening decrypts a leaf's private part */
    public PaperDesk(
            EngineConfig config,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> opening,
            PersonKeys keys,
            Transactions transactions,
            DeployedModels models,
            CaseRights rights,
            Tasks tasks) {
        this.transactions = transactions;
        this.folders = new Folders(transactions, rights, keys, models, config.clock());
        DocumentRules rules = config.documents();
        Pace saving = new Pace(config.clock(), rules.allowance().draftsPerHour());
        Pace noting = new Pace(config.clock(), rules.allowance().commentsPerHour());
        this.drafts = new Drafts(folders, tasks, models.files(), saving);
        this.documents = new Documents(
                folders,
                new Inspection(tasks, models.files()),
                new Contents(folders, ledger, opening),
                new Admission(rules),
                new Room(rules, config.clock()));
        this.comments = new Comments(folders, noting);
        this.statuses = new InternalStatuses(folders, noting);
    }

    @Override
    public Optional<Draft> draft(Actor actor, String taskId) {
        return drafts.of(actor, taskId);
    }

    @Override
    public void saveDraft(Actor actor, String taskId, Map<String, Object> values) {
        drafts.save(actor, taskId, values);
    }

    @Override
    public Folder folder(Actor actor, String caseNumber) {
        return transactions.run(connection -> {
            Reader reader = folders.reader(connection, actor, caseNumber);
            Optional<Internal> internal = reader.staff()
                    ? Optional.of(new Internal(statuses.of(connection, reader), comments.of(connection, reader)))
                    : Optional.empty();
            Parties parties = folders.parties(connection, reader);
            return new Folder(
                    documents.of(connection, reader, parties),
                    Documents.mayAttach(reader),
                    internal,
                    parties.offered());
        });
    }

    @Override
    public DocumentRules rules() {
        return documents.admission().rules();
    }

    @Override
    public String attachAbout(Actor actor, String caseNumber, String name, byte[] content, Set<String> about) {
        return documents.attach(actor, caseNumber, name, content, about);
    }

    @Override
    public Content content(Actor actor, String caseNumber, String documentId) {
        return documents.content(actor, caseNumber, documentId);
    }

    @Override
    public void withdrawDocument(Actor actor, String caseNumber, String documentId) {
        documents.withdraw(actor, caseNumber, documentId);
    }

    @Override
    public String commentAbout(Actor actor, String caseNumber, String text, List<Actor> mentioned, Set<String> about) {
        return comments.add(actor, caseNumber, text, mentioned, about);
    }

    @Override
    public void withdrawComment(Actor actor, String caseNumber, String commentId) {
        comments.withdraw(actor, caseNumber, commentId);
    }

    @Override
    public List<Mention> mentions(Actor actor) {
        return transactions.run(connection -> Stream.of(true, false)
                .flatMap(unread -> comments.mentions(connection, actor, unread).stream())
                .limit(MOST)
                .toList());
    }

    @Override
    public int unreadMentions(Actor actor) {
        return transactions
                .run(connection -> comments.mentions(connection, actor, true))
                .size();
    }

    @Override
    public void readMentions(Actor actor, String caseNumber) {
        comments.read(actor, caseNumber);
    }

    @Override
    public void setInternalStatus(Actor actor, String caseNumber, InternalStatus status) {
        statuses.set(actor, caseNumber, status);
    }
}
