package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.CreditorReference;
import org.junit.jupiter.api.Test;

class TypedReferenceTest {

    @Test
    void referenceIsFoundInFullWidthAndBetweenInvisibleCharacters() {
        assertThat(CreditorReference.findAll("保证金 ｒｆ１８\u30005390\u200B－0754\u00A07034，谢谢"))
                .containsExactly("RF18539007547034");
    }

    @Test
    void accountNumberIsFoldedButItsHolderIsNot() {
        assertThat(BankParty.parse("云杉（新疆）", "６２２２\u00A00212 3456", "１０２ 100099996"))
                .isEqualTo(new BankParty("云杉（新疆）", "622202123456", "102100099996"));
    }
}
