package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inputs follow the types of the npm package {@code @slack/types}. */
class BlockKitConverterTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Parses JSON written with single quotes in place of double quotes. */
  private static JsonNode json(String text) throws JsonProcessingException {
    return JSON.readTree(text.replace('\'', '"'));
  }

  private static String markdown(String message) throws JsonProcessingException {
    return SlackMessageConverter.toMarkdown(json(message), new TestSlackNames());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '"',
      textBlock =
          """
          {'type':'header','text':{'type':'plain_text','text':':rocket: Deployed','emoji':true}} → **🚀 Deployed**
          {'type':'section','text':{'type':'plain_text','text':':rocket: 2*3*4','emoji':false}} → :rocket: 2*3*4
          {'type':'markdown','text':'**:rocket:** `:rocket:`'} → **🚀** `:rocket:`
          {'type':'section','text':{'text':'a'},'accessory':{'type':'image','image_url':'https://i.example/c','alt_text':'CPU'}} → a⏎[CPU](https://i.example/c)
          {'type':'actions','elements':[{'type':'overflow','options':[{'text':{'text':'Logs'},'url':'https://l.example'}]}]} → [Logs](https://l.example)
          {'type':'image','slack_file':{'url':'https://f.example/1'},'alt_text':'plan'} → [plan](https://f.example/1)
          {'type':'table','rows':[[{'type':'raw_text','text':'a|b'}],[{'type':'raw_number','value':1},{'type':'rich_text','elements':[{'elements':[{'type':'text','text':'x\\ny'}]}]}]]} → | a\\|b |  |⏎| --- | --- |⏎| 1 | x y |
          {'type':'data_table','caption':'Sales','rows':[[{'type':'action_cell','element':{'type':'button'},'fallback':{'type':'raw_text','text':'Open'}}]]} → **Sales**⏎⏎| Open |⏎| --- |
          {'type':'alert','level':'error','text':{'type':'mrkdwn','text':'*db1* is down'}} → ❌ **db1** is down
          {'type':'carousel','elements':[{'type':'card','title':{'text':'A'},'subtitle':{'text':'s'},'body':{'text':'b'},'actions':[{'url':'https://a.example','text':{'text':'Go'}}]},{'type':'card','title':{'text':'B'}}]} → **A**⏎s⏎b⏎[Go](https://a.example)⏎⏎**B**
          {'type':'video','video_url':'https://v.example/1','title':{'type':'plain_text','text':'Demo'},'description':{'text':'d'},'author_name':'Ivy'} → [Demo](https://v.example/1)⏎d⏎Ivy
          {'type':'container','title':{'text':'T'},'child_blocks':[{'type':'divider'},{'type':'section','text':{'text':'in'}}]} → **T**⏎⏎in
          {'type':'layout','rows':[{'items':[{'block':{'type':'section','text':{'text':'in'}}}]}]} → in
          {'type':'plan','title':'P','tasks':[{'title':'Read','status':'in_progress','sources':[{'type':'url','url':'https://s.example','text':'S'}]}]} → **P**⏎⏎**Read** (in progress)⏎[S](https://s.example)
          {'type':'data_visualization','title':'Load','chart':{'series':[{'name':'db','data':[{'label':'Mon','value':2}]}]}} → **Load**⏎- db (Mon: 2)
          {'type':'auth_provider','fallback':[{'type':'section','text':{'text':'Connect'}}]} → Connect
          {'type':'section','text':{'text':'known'}},{'type':'hologram'} → known⏎⏎fallback
          {'type':'divider'} → fallback
          """)
  void shouldConvertEveryTypeOfBlock(String blocks, String expected) throws Exception {
    assertThat(markdown("{'text':'fallback','blocks':[" + blocks + "]}"))
        .isEqualTo(expected.replace('⏎', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '"',
      textBlock =
          """
          {'type':'message_mention','url':'https://x.example/archives/C1/p1'} → https://x.example/archives/C1/p1
          {'type':'message_mention','channel_id':'C1','message_ts':'1.1'} → #general
          {'type':'attachment_mention','url':'https://j.example/A-1','text':'A-1'} → [A-1](https://j.example/A-1)
          {'type':'list_record','url':'https://x.example/lists/F1'} → https://x.example/lists/F1
          {'type':'canvas','file_id':'F1','label':'Plan'} → Plan
          {'type':'canvas','file_id':'F1'} → F1
          {'type':'usergroup','usergroup_id':'S0123'} → @design
          {'type':'date','timestamp':86400,'format':'{date}'} → 1970-01-02T00:00:00Z
          {'type':'emoji','name':'woman-bowing','skin_tone':2} → 🙇🏻‍♀️
          {'type':'text','text':'　強調　','style':{'bold':true}} → 　**強調**
          """)
  void shouldConvertEveryTypeOfRichTextElement(String element, String expected) throws Exception {
    String message =
        "{'text':'<!subteam^S0123|@design> <#C1|general>','blocks':[{'type':'rich_text',"
            + "'elements':[{'elements':[{'type':'text','text':'see '},"
            + element
            + "]}]}]}";

    assertThat(markdown(message)).isEqualTo("see " + expected);
  }

  @Test
  void shouldQuoteAForwardedMessage() throws Exception {
    assertThat(
            markdown(
                """
                {'text':'see this','attachments':[{'is_share':true,'author_name':'Ivy',
                  'from_url':'https://x.example/archives/C1/p1','text':'the *decision*'}]}"""))
        .isEqualTo("see this\n\n> **Ivy**\n> the **decision**\n> https://x.example/archives/C1/p1");
  }

  @Test
  void shouldKeepTheFooterAndAuthorLinkOfAnAttachment() throws Exception {
    assertThat(markdown("{'attachments':[{'fallback':'passed','footer':':rocket: CI'}]}"))
        .isEqualTo("passed\n🚀 CI");
    assertThat(
            markdown("{'attachments':[{'author_name':'Ivy','author_link':'https://i.example'}]}"))
        .isEqualTo("[Ivy](https://i.example)");
    assertThat(markdown("{'attachments':[{'fallback':'passed','blocks':[{'type':'hologram'}]}]}"))
        .isEqualTo("passed");
  }

  @Test
  void shouldFindButtonsInAnyBlock() throws Exception {
    JsonNode message =
        json(
            """
            {'blocks':[
              {'type':'section','accessory':{'type':'button','action_id':'a','text':{'text':':rocket: Go'}}},
              {'type':'carousel','elements':[
                {'type':'card','actions':[{'type':'button','action_id':'b','text':{'text':'Buy'}}]}]}]}""");

    assertThat(SlackButton.findAll(message))
        .extracting(SlackButton::id, SlackButton::label, SlackButton::style)
        .containsExactly(tuple("a", "🚀 Go", ""), tuple("b", "Buy", ""));
  }
}
