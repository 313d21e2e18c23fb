package org.chancery.features.accounts.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.accounts.Book;

/**
 * A task that moves, reserves or reads money. See {@code docs/reference/accounts.md}.
 *
 * @param properties those that are set
 */
record MoneyTask(MoneyOperation operation, Map<Property, String> properties) implements TemplateTask {

    private static final String ACCOUNT_PATTERN = BookParser.TYPE + "(:" + TemplateProperties.VARIABLE + ")?";

    static final Property BOOK =
            Property.required("bookName", TemplateProperties.CODE).withChoices(Book.SUFFIX);
    static final Property FROM = Property.required("fromAccount", ACCOUNT_PATTERN);
    static final Property TO = Property.required("toAccount", ACCOUNT_PATTERN);
    static final Property ACCOUNT = Property.required("account", ACCOUNT_PATTERN);
    static final Property AMOUNT = Property.required("amount", TemplateProperties.VARIABLE);
    static final Property PART = Property.optional("settledAmount", TemplateProperties.VARIABLE);
    static final Property CURRENCY = Property.optional("currency", TemplateProperties.VARIABLE);
    static final Property PURPOSE = Property.optional("transferPurpose", TemplateProperties.VARIABLE);
    static final Property REFERENCE = Property.optional("transferReference", TemplateProperties.VARIABLE);
    static final Property EARLIER_STEP = Property.required("earlierStep", "[\\w.-]{1,255}");
    static final Property PAYER = Property.optional("payer", TemplateProperties.VARIABLE);
    static final Property PAYEE_REGISTER =
            Property.optional("payeeRegister", TemplateProperties.CODE).withChoices(".register");
    static final Property PAYEE_KEY = Property.optional("payeeKey", TemplateProperties.VARIABLE);
    static final Property PAYEE_NAME = Property.optional("payeeName", TemplateProperties.VARIABLE);
    static final Property PAYEE_ACCOUNT = Property.optional("payeeAccount", TemplateProperties.VARIABLE);
    static final Property PAYEE_BANK = Property.optional("payeeBank", TemplateProperties.VARIABLE);
    static final Property COMPUTED =
            Property.optional("computedAmount", "true|false").withChoices("yesOrNo");
    static final Property TO_PAYER =
            Property.optional("refundToPayer", "true|false").withChoices("yesOrNo");
    static final Property FLAGGED_IN = Property.optional("flaggedIn", TemplateProperties.VARIABLE);
    static final Property BALANCE_IN = Property.required("balanceIn", TemplateProperties.VARIABLE);
    static final Property PAYER_NAME_IN = Property.required("payerNameIn", TemplateProperties.VARIABLE);

    static final List<TaskTemplate> TEMPLATES = List.of(
            template(
                    MoneyOperation.TRANSFER,
                    BOOK,
                    FROM,
                    TO,
                    AMOUNT,
                    CURRENCY,
                    PURPOSE,
                    REFERENCE,
                    FLAGGED_IN,
                    COMPUTED),
            template(MoneyOperation.RESERVE, BOOK, FROM, TO, AMOUNT, CURRENCY, PURPOSE, REFERENCE, FLAGGED_IN),
            template(MoneyOperation.SETTLE, EARLIER_STEP, PART),
            template(MoneyOperation.VOID, EARLIER_STEP),
            template(MoneyOperation.REVERSE, EARLIER_STEP),
            template(MoneyOperation.FREEZE, BOOK, ACCOUNT),
            template(MoneyOperation.UNFREEZE, BOOK, ACCOUNT),
            template(MoneyOperation.BALANCE, BOOK, ACCOUNT, BALANCE_IN),
            template(MoneyOperation.COLLECT, BOOK, TO, AMOUNT, CURRENCY, PURPOSE, PAYER),
            template(MoneyOperation.PAYER, EARLIER_STEP, PAYER_NAME_IN),
            template(
                    MoneyOperation.PAY,
                    BOOK,
                    FROM,
                    AMOUNT,
                    CURRENCY,
                    PURPOSE,
                    PAYEE_REGISTER,
                    PAYEE_KEY,
                    COMPUTED,
                    PAYEE_NAME,
                    PAYEE_ACCOUNT,
                    PAYEE_BANK),
            template(MoneyOperation.REFUND, EARLIER_STEP, TO_PAYER));

    /** Requires an order to name its payee either by a register and a key, or by a name and an account. */
    MoneyTask {
        if (operation == MoneyOperation.PAY) {
            boolean registered = properties.containsKey(PAYEE_REGISTER);
            for (Property property : List.of(PAYEE_KEY, PAYEE_NAME, PAYEE_ACCOUNT)) {
                if (properties.containsKey(property) != (registered == (property == PAYEE_KEY))) {
                    throw new TemplateProperties.InvalidPropertyException(property.name());
                }
            }
        }
    }

    private static TaskTemplate template(MoneyOperation operation, Property... properties) {
        return new TaskTemplate(
                operation.template(),
                TemplateDescriptor.Shape.SERVICE_TASK,
                List.of(properties),
                task -> new MoneyTask(
                        operation,
                        Stream.of(properties)
                                .filter(property -> task.find(property).isPresent())
                                .collect(Collectors.toUnmodifiableMap(
                                        property -> property,
                                        property -> Set.of(FLAGGED_IN, BALANCE_IN, PAYER_NAME_IN)
                                                        .contains(property)
                                                ? task.getTarget(property)
                                                : task.get(property)))),
                operation == MoneyOperation.COLLECT);
    }

    Optional<String> find(Property property) {
        return Optional.ofNullable(properties.get(property));
    }

    /** Returns the property by which the task declares that it needs no approval by two people. */
    Optional<Property> exception() {
        return Stream.of(COMPUTED, TO_PAYER)
                .filter(property -> "true".equals(properties.get(property)))
                .findFirst();
    }

    Stream<String> values(Property... some) {
        return Stream.of(some).flatMap(property -> find(property).stream());
    }

    /** Returns the variables that witnesses need to recompute the step. */
    Stream<String> checkedInputs() {
        return Stream.concat(
                values(AMOUNT, PART, CURRENCY),
                values(FROM, TO, ACCOUNT)
                        .flatMap(account -> Stream.of(account.split(":")).skip(1)));
    }

    /** Returns the variables that become part of a transfer, or name a frozen account. */
    Set<String> recordedInputs() {
        return operation == MoneyOperation.BALANCE
                ? Set.of()
                : Stream.concat(checkedInputs(), values(PURPOSE, REFERENCE)).collect(Collectors.toSet());
    }

    @Override
    public void run(Context context) {
        new MoneyStepExecutor(this, ServiceTaskContext.of(context)).execute();
    }

    @Override
    public boolean mayBeSkipped() {
        return operation != MoneyOperation.COLLECT;
    }

    @Override
    public Set<String> inputs() {
        return Stream.concat(checkedInputs(), values(PURPOSE, REFERENCE, PAYEE_KEY))
                .collect(Collectors.toSet());
    }

    @Override
    public StaticType inputType(String variable) {
        return values(AMOUNT, PART).anyMatch(variable::equals) ? StaticType.NUMBER : StaticType.ANY;
    }

    @Override
    public Set<String> optionalInputs() {
        return values(PURPOSE, REFERENCE).collect(Collectors.toSet());
    }

    @Override
    public Set<String> personalInputs() {
        return values(PAYER, PAYEE_NAME, PAYEE_ACCOUNT, PAYEE_BANK).collect(Collectors.toSet());
    }

    @Override
    public Map<String, StaticType> outputs() {
        Map<String, StaticType> outputs = new HashMap<>();
        find(FLAGGED_IN).ifPresent(name -> outputs.put(name, StaticType.BOOLEAN));
        find(BALANCE_IN).ifPresent(name -> outputs.put(name, StaticType.NUMBER));
        return outputs;
    }

    @Override
    public Set<String> personalOutputs() {
        return values(PAYER_NAME_IN).collect(Collectors.toSet());
    }

    @Override
    public boolean paysOut() {
        return operation == MoneyOperation.PAY;
    }

    @Override
    public boolean collectsPayment() {
        return operation == MoneyOperation.COLLECT;
    }

    @Override
    public Optional<String> payerField() {
        return find(PAYER);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }

    @Override
    public boolean hasLastingEffect() {
        return !Set.of(MoneyOperation.RESERVE, MoneyOperation.VOID, MoneyOperation.BALANCE, MoneyOperation.PAYER)
                .contains(operation);
    }
}
