package io.kodama.feature.signin.password;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommonPasswordsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password",
        "PassWord",
        "ｐａｓｓｗｏｒｄ",
        "iloveyou",
        "12345678",
        "87654321",
        "1234567890",
        "qwertyuiop",
        "poiuytrewq",
        "1q2w3e4r",
        "1qaz2wsx",
        "abcdefgh",
        "aaaaaaaa",
        "12121212",
        "abcabcabc",
        "Sunshine",
        "sakura-ito"
      })
  void shouldDetectCommonPasswords(String password) {
    assertThat(CommonPasswords.isCommon(password, "Sakura-Ito")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "correct horse battery",
        "a good password",
        "kodama-demo",
        "tr0ubador&3",
        "8f2kq9xw",
        "桜の木の下で会いましょう",
        "90125478",
        "sunshine over Kyoto",
        "sakura-itoshii-hana"
      })
  void shouldAllowUncommonPasswords(String password) {
    assertThat(CommonPasswords.isCommon(password, "Sakura-Ito")).isFalse();
  }
}
