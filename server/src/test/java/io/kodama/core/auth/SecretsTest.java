package io.kodama.core.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SecretsTest {

  @Test
  void shouldAcceptCodesFromJapaneseKeyboards() {
    assertThat(Secrets.normalizeCode("１２３　４５６")).isEqualTo("123456");
    assertThat(Secrets.normalizeCode("ＡＢ１２ーｃｄ３４－ｅｆ５６−ＯＩ７８")).isEqualTo("ab12cd34ef560178");
  }

  @Test
  void shouldIgnoreCaseSeparatorsAndLookalikes() {
    assertThat(Secrets.normalizeCode(" AB12-oil3 ")).isEqualTo("ab120113");
  }
}
