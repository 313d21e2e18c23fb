package org.chancery.engine.node;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.erasure.LegalHoldRepository;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.TransactionCaseHistory;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseHistoryReader;
import org.chancery.engine.spi.cases.CaseLeafIndex;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.PartyStore;
import org.chancery.engine.spi.cases.PersonalFieldStore;
import org.chancery.engine.spi.cases.ProjectionReader;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.ActorAuthority;
import org.chancery.engine.task.OwnCaseCheck;
import org.chancery.engine.waiting.ExternalTaskStep;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.SubjectKeyStore;

/** Gives modules the engine's repositories, on one connection. */
record DefaultEngineTransaction(Connection connection) implements EngineTransaction {

    @Override
    public MemberScope memberScope() {
        return GateTransaction.of(connection)
                .map(own -> own.gate().memberScope())
                .orElse(MemberScope.ALL);
    }

    @Override
    public CaseStore cases() {
        return new CaseRepository(connection);
    }

    @Override
    public PartyStore parties() {
        return new PartyRepository(connection);
    }

    @Override
    public boolean isOwnCase(CaseEntity file, String employee) {
        return OwnCaseCheck.isOwnCase(connection, file, employee);
    }

    @Override
    public PersonalFieldStore personalFields(SubjectKeyStore keys) {
        return new PersonalFieldRepository(connection, keys);
    }

    @Override
    public CaseLeafIndex leaves() {
        return new CaseLeafRepository(connection);
    }

    @Override
    public CaseHistoryReader history() {
        return new TransactionCaseHistory(connection);
    }

    @Override
    public ProjectionReader projection() {
        return CaseArchive.of(connection);
    }

    @Override
    public List<ProcessVersion> findVersions(String process) {
        String sql = "select ID_, VERSION_ from ACT_RE_PROCDEF where KEY_ = ? order by VERSION_ desc";
        return Jdbc.query(connection, sql, row -> new ProcessVersion(row.getString(1), row.getInt(2)), process);
    }

    @Override
    public int findPackFormat(String definitionId) {
        String sql =
                "select b.BYTES_ from ACT_RE_PROCDEF d join ACT_GE_BYTEARRAY b on b.DEPLOYMENT_ID_ = d.DEPLOYMENT_ID_"
                        + " where d.ID_ = ? and b.NAME_ = ?";
        return Jdbc.first(connection, sql, row -> row.getBytes(1), definitionId, PackManifest.FILE)
                .map(file -> ModelFiles.read(Map.of(PackManifest.FILE, file)).format())
                .orElse(PackManifest.FIRST_FORMAT);
    }

    @Override
    public SortedMap<String, ModelFiles> findDeclarations(String suffix) {
        String sql =
                "select d.KEY_, b.NAME_, b.BYTES_ from ACT_RE_PROCDEF d join ACT_GE_BYTEARRAY b on b.DEPLOYMENT_ID_ = d.DEPLOYMENT_ID_"
                        + " where (b.NAME_ like ? or b.NAME_ = ?)"
                        + " and d.VERSION_ = (select max(v.VERSION_) from ACT_RE_PROCDEF v where v.KEY_ = d.KEY_)";
        SortedMap<String, ModelFiles> packs = new TreeMap<>();
        Jdbc.query(
                        connection,
                        sql,
                        row -> Map.entry(row.getString(1), ModelFiles.read(Map.of(row.getString(2), row.getBytes(3)))),
                        "%" + suffix,
                        PackManifest.FILE)
                .forEach(file -> packs.merge(file.getKey(), file.getValue(), (all, one) -> all.with(one.texts())));
        packs.entrySet()
                .removeIf(pack -> pack.getValue().filterBySuffix(suffix).isEmpty()
                        || !pack.getValue()
                                .manifest()
                                .map(PackManifest::process)
                                .equals(Optional.of(pack.getKey())));
        packs.replaceAll((_, files) -> new ModelFiles(files.filterBySuffix(suffix)));
        return packs;
    }

    @Override
    public boolean isRunning(String rootId) {
        return Jdbc.exists(connection, "select 1 from ACT_RU_EXECUTION where ID_ = ?", rootId);
    }

    @Override
    public Optional<OrganisationService.Member> findStaff(String personId) {
        return new StaffRepository(connection).find(personId);
    }

    @Override
    public WorkScope workScopeOf(Actor user) {
        return ActorAuthority.of(user).own();
    }

    @Override
    public List<WaitingStep> findWaitingSteps(String template) {
        return ExternalTaskStep.findAll(connection, template);
    }

    @Override
    public Optional<WaitingStep> findWaitingStep(String executionId, Optional<String> template) {
        return template.isPresent()
                ? ExternalTaskStep.find(connection, executionId, template.get())
                : ExternalTaskStep.find(connection, executionId);
    }

    @Override
    public void annotate(BusinessTransition transition) {
        transition.root().ifPresent(new CaseRepository(connection)::findByRoot); // the record needs the case's rows
        GateTransaction.of(connection).ifPresent(transaction -> transaction.annotate(transition));
    }

    @Override
    public long increment(String counter) {
        return new KeyValueRepository(connection).next(counter);
    }

    @Override
    public void requireNoLegalHold(String caseNumber) {
        cases().lock(caseNumber);
        if (new LegalHoldRepository(connection).find(caseNumber).isPresent()) {
            throw new EngineException.NotPermitted("erasure.legal-hold", Map.of("cases", caseNumber));
        }
    }

    @Override
    public boolean isBeingErased(String personId) {
        return new ErasureRepository(connection)
                .lockOpen(personId).stream().anyMatch(erasure -> erasure.state() == ErasureService.State.CONFIRMED);
    }
}
