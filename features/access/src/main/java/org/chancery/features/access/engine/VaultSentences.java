package org.chancery.features.access.engine;

import static org.chancery.features.access.engine.AccessSentences.sentence;
import static org.chancery.features.access.engine.AccessSentences.split;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.features.access.VaultService;
import org.chancery.features.access.VaultService.Envelope;

/** The scenario sentences about vaults. A scenario has no browser, so random bytes stand for keys and ciphertexts. */
final class VaultSentences {

    private static final int SEALED_KEY_BYTES = 113;
    private static final int SUMMARY_BYTES = 64;

    static final List<Sentence> ALL = List.of(
            sentence(
                    "the applicant stores <fields> in the vault <register>",
                    "申请人存入 <字段> 至保险箱 <登记簿>",
                    true,
                    VaultSentences::store),
            sentence(
                    "the applicant shares <fields> of the vault <register> with <department> for <purpose>",
                    "申请人共享 <字段> 自保险箱 <登记簿> 给 <部门> 用于 <目的>",
                    true,
                    VaultSentences::share),
            sentence(
                    "sharing <fields> of the vault <register> with <department> for <purpose> is refused with <code>",
                    "共享 <字段> 自保险箱 <登记簿> 给 <部门> 用于 <目的> 因 <代码> 被拒绝",
                    false,
                    VaultSentences::assertRefused),
            sentence(
                    "<group> opens <fields> of <key> in the vault <register> for <purpose> and gets <fields>",
                    "<部门> 打开 <字段> 键 <键> 于保险箱 <登记簿> 用于 <目的> 得到 <字段>",
                    true,
                    VaultSentences::open),
            sentence(
                    "records for <fields> wait for the vault <register>",
                    "<字段> 的记录等待存入保险箱 <登记簿>",
                    false,
                    VaultSentences::assertWaiting),
            sentence(
                    "the applicant saves the delivered records in the vault",
                    "申请人将收到的记录存入保险箱",
                    true,
                    VaultSentences::saveDeliveries),
            sentence("the applicant erases the vault", "申请人删除保险箱", true, VaultSentences::erase));

    private VaultSentences() {}

    private static void store(ScenarioLine line, ScenarioContext scenario) {
        split(line.argument(0)).forEach(section -> store(scenario, EntryCodec.newId(), line.argument(1), section));
    }

    private static void saveDeliveries(ScenarioLine line, ScenarioContext scenario) {
        vaults(scenario)
                .listDeliveries(scenario.applicant())
                .forEach(delivery -> store(scenario, delivery.id(), delivery.register(), delivery.section()));
    }

    private static void assertWaiting(ScenarioLine line, ScenarioContext scenario) {
        ScenarioAssertion.assertEqual(
                split(line.argument(0)),
                vaults(scenario).listDeliveries(scenario.applicant()).stream()
                        .filter(delivery -> delivery.register().equals(line.argument(1)))
                        .map(VaultService.Delivery::section)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static void store(ScenarioContext scenario, String id, String register, String section) {
        VaultService vaults = vaults(scenario);
        Actor owner = scenario.applicant();
        if (vaults.find(owner).isEmpty()) {
            vaults.create(owner, newPublicKey());
        }
        String publicKey = vaults.find(owner).orElseThrow().publicKey();
        var envelope = new Envelope(id, register, section, random(SUMMARY_BYTES), random(SEALED_KEY_BYTES));
        vaults.store(owner, publicKey, envelope, new byte[0]);
    }

    private static void share(ScenarioLine line, ScenarioContext scenario) {
        VaultService vaults = vaults(scenario);
        Actor owner = scenario.applicant();
        Set<String> sections = split(line.argument(0));
        String department = line.argument(2);
        if (vaults.findDepartmentKey(owner, department).isEmpty()) {
            vaults.registerDepartmentKey(scenario.actor(department), newPublicKey());
        }
        vaults.grant(
                owner,
                new VaultService.Grant(
                        line.argument(1),
                        line.argument(3),
                        department,
                        sections,
                        AccessSentences.CONSENT_DAYS,
                        vaults.findDepartmentKey(owner, department).orElseThrow(),
                        vaults.find(owner).stream()
                                .flatMap(vault -> vault.items().stream())
                                .map(VaultService.Item::envelope)
                                .filter(item ->
                                        item.register().equals(line.argument(1)) && sections.contains(item.section()))
                                .collect(Collectors.toMap(Envelope::id, item -> random(SEALED_KEY_BYTES)))));
    }

    private static void assertRefused(ScenarioLine line, ScenarioContext scenario) {
        String code = "nothing";
        try {
            share(line, scenario);
        } catch (InvalidInput invalid) {
            code = invalid.problems().getFirst().code();
        }
        ScenarioAssertion.assertEqual(line.argument(4), code);
    }

    private static void open(ScenarioLine line, ScenarioContext scenario) {
        VaultService.Answer answer = vaults(scenario)
                .request(
                        scenario.actor(line.argument(0)),
                        new VaultService.Request(
                                line.argument(3), line.argument(4), line.argument(2), split(line.argument(1))));
        Set<String> sections = new TreeSet<>();
        answer.items().forEach(shared -> sections.add(shared.item().envelope().section()));
        ScenarioAssertion.assertEqual(split(line.argument(5)), sections);
    }

    private static void erase(ScenarioLine line, ScenarioContext scenario) {
        vaults(scenario).erase(scenario.applicant());
        ScenarioAssertion.assertEqual(
                ErasureService.State.ERASED,
                vaults(scenario).listErasures(scenario.applicant()).getFirst().state());
    }

    private static String newPublicKey() {
        byte[] point = AesGcm.randomBytes(65);
        point[0] = 4; // uncompressed
        return AccessLog.encode(point);
    }

    private static String random(int bytes) {
        return AccessLog.encode(AesGcm.randomBytes(bytes));
    }

    private static VaultService vaults(ScenarioContext scenario) {
        return scenario.service(VaultService.class);
    }
}
