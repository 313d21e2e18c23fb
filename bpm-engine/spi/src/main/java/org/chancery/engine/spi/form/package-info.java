/**
 * Parses form-js schemas and validates form input.
 *
 * <h2>Rules for form authors</h2>
 *
 * <ul>
 *   <li>Field types: {@code textfield textarea number checkbox radio select checklist taglist datetime dynamiclist}.
 *       {@code group} and static components ({@code text html separator spacer image button}) hold no value.
 *   <li>{@code validate}: {@code required minLength maxLength pattern min max}, and {@code decimalDigits}. A required
 *       checkbox must be ticked. Text is limited to 4,000 characters even if the form sets no length. A list's JSON is
 *       limited to 16,000 characters if it is personal and 4,000 if it is public.
 *   <li>{@code properties.privacy}: {@code personal} (the default for every type) or {@code public}. Personal values
 *       are encrypted with their subject's key and never become process variables, so conditions and decisions cannot
 *       read them. Public values become typed variables named after the field. A public list may contain only public
 *       fields. All forms in a deployment that accept a field must agree on its privacy.
 *   <li>{@code properties.subject}: the data subject of a personal value, so that one person can be erased while others
 *       stay readable. The default, {@code applicant}, uses the applicant's key, which all their cases share. Any other
 *       name, such as {@code legalRep}, must be the same in all forms of a service; a case's fields with that name
 *       share a key. A clerk's free text also needs a subject ({@code notes}), because it could mention anyone. Fields
 *       inside a list have no subject of their own.
 *   <li>The subject {@code each} is only for a {@code dynamiclist}: each of up to 100 entries is about a different
 *       person. An entry omitted from a later form's list is removed from the case, an empty list removes all, and
 *       omitting the list changes nothing. Resubmitted people are recognised by a field with the check
 *       {@code citizen-id} or {@code credit-code}, so every such list should have one. Records contain the entry names
 *       and therefore reveal how many there are.
 *   <li>{@code properties.check}: for a text field, including one in a dynamic list, the name of a validator configured
 *       on the node, e.g. {@code citizen-id}. The value is stored as the validator normalises it. If the node lacks the
 *       validator, the form and any input for that field are rejected.
 *   <li>{@code properties.requiredIf}: {@code KEY=OPTION} of a choice in the same form. The field is required if that
 *       option is selected, e.g. the reason for a rejection.
 *   <li>{@code properties.title: "true"}: this public field's value is the case title, e.g. a company name. A later
 *       form that accepts the field updates the title.
 *   <li>{@code readonly: true} or {@code disabled: true}: shown, never written. A task form shows the case's value with
 *       the same key; clerks cannot see values that their task form omits.
 *   <li>Values: a string for text, select, radio and dates (ISO 8601 {@code yyyy-MM-dd}), a number for number and a
 *       boolean for checkbox. Lists are stored as JSON text.
 *   <li>{@code conditional.hide} affects only the UI, so a field that can be hidden must not be required.
 * </ul>
 */
@NullMarked
package org.chancery.engine.spi.form;

import org.jspecify.annotations.NullMarked;
