package org.chancery.engine.papers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Papers;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.rights.CaseRights;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;

/** The face of papers. */
public final class PaperDesk implements Papers {

    private final Transactions transactions;
    private final Folders folders;
    private final Drafts drafts;
    private final Documents documents;
    private final Comments comments;
    private final InternalStatuses statuses;

    /** @param opening opens a leaf's private part */
    public PaperDesk(
            EngineConfig config,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> opening,
            PersonKeys keys,
            Transactions transactions,
            DeployedFiles files,
            CaseRights rights,
            Tasks tasks) {
        this.transactions = transactions;
        this.folders = new Folders(transactions, rights, keys, config.clock());
        this.drafts = new Drafts(folders, tasks, files);
        this.documents = new Documents(
                folders, tasks, new Contents(folders, ledger, opening), new Admission(config.documents()));
        this.comments = new Comments(folders);
        this.statuses = new InternalStatuses(folders);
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
            return new Folder(documents.of(connection, reader), Documents.mayAttach(reader), internal);
        });
    }

    @Override
    public DocumentRules rules() {
        return documents.admission().rules();
    }

    @Override
    public String attach(Actor actor, String caseNumber, String name, byte[] content) {
        return documents.attach(actor, caseNumber, name, content);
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
    public String comment(Actor actor, String caseNumber, String text, List<Actor> mentioned) {
        return comments.add(actor, caseNumber, text, mentioned);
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
