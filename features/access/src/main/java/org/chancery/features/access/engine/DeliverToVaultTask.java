package org.chancery.features.access.engine;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.SealExtension;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.module.ServiceTaskContext.Attachment;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.access.VaultService;
import org.chancery.features.access.VaultService.Delivery;
import org.chancery.ledger.Sha256;

/**
 * Seals a department's newest attachment, and leaves it for the applicant to save in their vault. It never reads the
 * vault, so it does the same whether that is absent, empty or full.
 *
 * @param sectionField the variable with the section's name
 * @param hashField the variable with the SHA-256 that the attachment had before its approval
 */
record DeliverToVaultTask(String register, String sectionField, String identityField, String issuer, String hashField)
        implements TemplateTask {

    private static final String TOKEN_TYPE = "vault-record+jwt";

    private static final Property REGISTER = Property.required("vaultName", TemplateProperties.CODE);
    private static final Property SECTION = Property.required("vaultSection", TemplateProperties.VARIABLE);
    private static final Property IDENTITY_FIELD = Property.required("identityField", TemplateProperties.VARIABLE);
    private static final Property ISSUER = Property.required("deliveredBy", TemplateProperties.CODE);
    private static final Property HASH = Property.required("approvedHash", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "deliverToVault",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(REGISTER, SECTION, IDENTITY_FIELD, ISSUER, HASH),
            task -> new DeliverToVaultTask(
                    task.get(REGISTER), task.get(SECTION), task.get(IDENTITY_FIELD), task.get(ISSUER), task.get(HASH)));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        String section = String.valueOf(context.readPersonal(sectionField).value());
        require(
                new PolicyRepository(context.connection())
                                .findAll().stream()
                                        .anyMatch(policy -> policy.register().equals(register)
                                                && policy.issuers().contains(issuer))
                        && DefaultVaultService.hasSection(context.connection(), register, section),
                "vault.not-issuer");
        Attachment file = findApprovedFile(context);
        String identifier = String.valueOf(context.readPersonal(identityField).value())
                .strip()
                .toUpperCase(Locale.ROOT);
        String token = EngineModules.enabled(SealExtension.class).stream()
                .findFirst()
                .orElseThrow(() -> new NotPermitted("vault.no-seal", Map.of()))
                .sign(
                        context.shard(),
                        issuer,
                        TOKEN_TYPE,
                        Map.of(
                                "iss", issuer,
                                "sub", identifier,
                                "iat", context.now().getEpochSecond(),
                                "register", register,
                                "section", section,
                                "name", file.name(),
                                "sha256", Sha256.base64Url(file.content())));
        String applicant = EngineTransaction.of(context.connection())
                .cases()
                .findByNumber(context.caseNumber())
                .orElseThrow()
                .applicant();
        byte[] key = new CaseKeyProvider(context.keys())
                .requireExisting(Set.of(applicant))
                .get(applicant);
        new VaultRepository(context.connection(), VaultCipher.forDeliveries(key))
                .insertDelivery(new Delivery(
                        EntryCodec.newId(), identifier, register, section, context.caseNumber(), file.id(), token));
    }

    /** Nobody acts alone (I11): the approver can neither have attached the file, nor have seen another one. */
    private Attachment findApprovedFile(ServiceTaskContext context) {
        context.staff().requireTwoPeople();
        Attachment file = context.findNewestDocument(Optional.of(issuer))
                .filter(newest -> Sha256.hex(newest.content()).equals(context.read(hashField)))
                .orElseThrow(() -> new NotPermitted("vault.file-replaced", Map.of()));
        require(
                ActorContext.current()
                        .filter(approver -> approver.organisation().equals(issuer)
                                && context.staff().clerks().contains(approver.personId())
                                && !approver.personId().equals(file.author()))
                        .isPresent(),
                "vault.own-file");
        require(file.content().length <= VaultService.MAX_PLAIN_FILE_BYTES, "vault.delivery-too-large");
        return file;
    }

    private static void require(boolean condition, String code) {
        if (!condition) {
            throw new NotPermitted(code, Map.of());
        }
    }

    @Override
    public Set<String> inputs() {
        return Set.of(hashField);
    }

    @Override
    public Set<String> personalInputs() {
        return Set.copyOf(List.of(sectionField, identityField));
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}
