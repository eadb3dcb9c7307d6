package io.kodama.platform.slack;

import static io.kodama.platform.slack.TestJson.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutTest {
  private static final BlockReferences REFERENCES =
      new BlockReferences(
          image -> Optional.of("/proxy/" + image.path("image_url").asText()),
          image -> Optional.of(new FileId(6)).filter(_ -> image.has("slack_file")),
          _ -> Optional.of(new UserId(7)),
          _ -> Optional.of(new RoomId(8)));

  private static final String MESSAGE =
      """
      {text: 'Fallback', blocks: [
        {type: 'header', text: {type: 'plain_text', text: 'T1'}},
        {type: 'section', fields: [{text: 'T2'}], accessory: {type: 'button', text: {text: 'T3'}, value: 'secret',
          accessibility_label: 'T4', confirm: {title: {text: 'T5'}, text: {text: 'T6'}}}},
        {type: 'input', label: {text: 'T7'}, hint: {text: 'T8'},
          element: {type: 'plain_text_input', action_id: 'secret', initial_value: 'T9', max_length: 9}},
        {type: 'actions', block_id: 'secret', elements: [
          {type: 'checkboxes', options: [{text: {text: 'T10'}, description: {text: 'T11'}, value: 'secret'}]},
          {type: 'overflow', options: [{text: {text: 'T12'}, url: 'https://a.example'}]}]},
        {type: 'context', elements: [{type: 'image', image_url: 'i', alt_text: 'T13'}]},
        {type: 'table', rows: [[{type: 'raw_text', text: 'T14'}]]}],
       attachments: [{color: 'good', fields: [{value: 'T15'}], callback_id: 'secret', actions: [{type: 'select', name: 'secret', text: 'T16',
         option_groups: [{text: 'T17', options: [{text: 'T18', description: 'T19', value: 'secret'}]}]}]}]}""";

  private static Layout convert(JsonNode message) {
    return SlackMessageConverter.toLayout((ObjectNode) message, new TestSlackNames(), REFERENCES);
  }

  private static Layout blocks(String... blocks) {
    return convert(json("{blocks:[" + String.join(",", blocks) + "]}"));
  }

  /** Omits the IDs of controls, and replaces those of options with the bot's values. */
  private static JsonNode readable(Layout layout) {
    BlockWireExampleTest.assertMatchesSchema(layout.blocks());
    assertThat(ImportedBlocks.sanitize(layout.blocks())).isPresent();
    layout.controls().values().forEach(control -> control.wire().remove("id"));
    String text = layout.blocks().toString();
    for (SlackControl control : layout.controls().values()) {
      for (var option : control.options().entrySet()) {
        text = text.replace(option.getKey(), option.getValue().path("value").asText());
      }
    }
    return json(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '"',
      textBlock =
          """
          {type:'button',text:{text:':rocket: *Go*'},style:'primary',url:'https://a.example'} → {type:'button',label:'🚀 *Go*',style:'primary',url:'https://a.example'}
          {type:'button',text:{text:'Go'},url:' JavaScript:alert(1)'} → {type:'button',label:'Go'}
          {type:'multi_static_select',max_selected_items:2,option_groups:[{label:'G',options:[{text:'A',value:'a'}]}],initial_options:[{value:'a'},{value:'gone'}]} → {type:'select',source:'static',multiple:true,max_selected:2,options:[{value:'a',text:{text:'A'},group:'G'}],initial:['a']}
          {type:'radio_buttons',options:[{text:{type:'mrkdwn',text:'*A*'},value:'a'}],initial_option:{value:'a'}} → {type:'radio_buttons',options:[{value:'a',text:{text:'**A**',markdown:true}}],initial:['a']}
          {type:'feedback_buttons',negative_button:{text:'Bad',value:'n'},positive_button:{text:'Good',value:'p'}} → {type:'feedback',options:[{value:'p',text:{text:'Good'}},{value:'n',text:{text:'Bad'}}]}
          {type:'users_select',initial_user:'U7',placeholder:{text:'Who'}} → {type:'select',source:'users',initial:['7'],placeholder:'Who'}
          {type:'channels_select',initial_channel:'C8'} → {type:'select',source:'rooms',room_types:['channel'],initial:['8']}
          {type:'conversations_select',default_to_current_conversation:true,filter:{include:['private','mpim','im']}} → {type:'select',source:'rooms',room_types:['group','direct'],default_to_current_room:true}
          {type:'datepicker',initial_date:'2027-1-31'} → {type:'date',initial:['2027-01-31']}
          {type:'timepicker',initial_time:'09:30'} → {type:'time',initial:['09:30']}
          {type:'datetimepicker',initial_date_time:1800000000} → {type:'datetime',initial:['1800000000']}
          {type:'number_input',is_decimal_allowed:true,min_value:'0',max_value:'1.5'} → {type:'text_input',format:'decimal',min:0,max:1.5}
          {type:'plain_text_input',multiline:true,min_length:2,focus_on_load:true} → {type:'text_input',multiline:true,min_length:2,autofocus:true}
          {type:'image',slack_file:{id:'F6'},alt_text:'A'} → {type:'image',alt:'A',url:'/proxy/',file_id:'6'}
          {type:'external_select'} → {type:'unsupported',name:'external_select'}
          {type:'icon_button',visible_to_user_ids:['U7']} → {type:'unsupported',name:'visible_to_user_ids'}
          """)
  void shouldConvertElements(String element, String expected) {
    assertThat(readable(blocks("{type:'input',element:" + element + "}")).at("/0/element"))
        .isEqualTo(json(expected));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '"',
      textBlock =
          """
          blocks:[{type:'image',image_url:'i',alt_text:'CPU',title:'Load'}] → {type:'image',element:{type:'image',url:'/proxy/i',alt:'CPU'},text:{text:'Load'}}
          blocks:[{type:'input',label:'L',optional:true,dispatch_action:true,element:{type:'url_text_input'}}] → {type:'input',label:'L',optional:true,element:{type:'text_input',format:'url',dispatch:true,dispatch_on:['enter']}}
          text:'See',blocks:[{type:'<b>'}] → {type:'unsupported',name:'unknown'},{type:'section',text:{text:'See',markdown:true}}
          text:'Hidden',blocks:[{type:'divider'}] → {type:'divider'}
          attachments:[{color:'F00',pretext:'P',footer:'F'}] → {type:'section',text:{text:'P',markdown:true}},{type:'attachment',color:'#ff0000',blocks:[{type:'context',elements:[{type:'text',text:{text:'F',markdown:true}}]}]}
          attachments:[{color:'url(x)',fields:[{title:'A',value:1,short:true},{value:'B'}]}] → {type:'attachment',blocks:[{type:'section',fields:[{text:'**A**\\n1',markdown:true}]},{type:'section',text:{text:'B',markdown:true}}]}
          attachments:[{fallback:'Hidden',actions:[{type:'select',text:'Who',data_source:'users'}]}] → {type:'attachment',blocks:[{type:'actions',elements:[{type:'select',source:'users',placeholder:'Who',dispatch:true}]}]}
          """)
  void shouldConvertBlocksAndAttachments(String fields, String expected) {
    assertThat(readable(convert(json("{" + fields + "}")))).isEqualTo(json("[" + expected + "]"));
  }

  @Test
  void shouldOmitBlocksThatLookLikeTheMarkdown() {
    assertThat(
            blocks("{type:'markdown',text:'a'}", "{type:'section',text:{type:'mrkdwn',text:'b'}}")
                .messageBlocks())
        .isNull();
    assertThat(blocks("{type:'section',text:{type:'plain_text',text:'_b_'}}").messageBlocks())
        .isNotNull();
  }

  @Test
  void shouldLinkOnlySafeUrlsInTheFallback() {
    assertThat(convert(json("{attachments:[{title:'Go',title_link:'javascript:x'}]}")).markdown())
        .isEqualTo("Go (javascript:x)");
  }

  @Test
  void shouldKeepTheIdOfAControlThatMoves() {
    Layout before = blocks(choice("Tea: 0", "tea"), choice("Milk: 0", "milk"));

    assertThat(blocks(choice("Milk: 1", "milk")).controls())
        .containsOnlyKeys(List.copyOf(before.controls().keySet()).getLast());
    assertThat(convert(before.source()).blocks()).isEqualTo(before.blocks());
  }

  private static String choice(String text, String value) {
    return "{type:'section',text:{text:'%s'},accessory:{type:'button',value:'%s'}}"
        .formatted(text, value);
  }

  @Test
  void shouldNotRepeatAGeneratedIdThatTheBotSendsBack() {
    String returned = blocks("{type:'divider'}").source().at("/blocks/0").toString();

    assertThat(blocks("{type:'divider'}", returned).source().findValuesAsText("block_id"))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldHideValuesAndExposeEveryTextToTheWordFilter() {
    Layout layout = convert(json(MESSAGE));
    List<String> texts = IntStream.rangeClosed(1, 19).mapToObj(i -> "T" + i).toList();

    assertThat(layout.messageBlocks()).contains(texts).doesNotContain("secret");
    assertThat(layout.markdown()).contains("T7\nT8", "- T10: T11");
    assertThat(
            Stream.concat(
                layout.markdown().lines(), SlackTexts.visibleIn(layout.source().toString())))
        .containsAll(texts);
  }

  @Test
  void shouldConvertAnyAcceptedMessageToValidBlocks() {
    JsonNode valid = json(MESSAGE);
    assertThat(BlockKitValidator.check(Surface.MESSAGE, valid)).isEmpty();
    Fuzz.forEachSeed(
        random -> {
          JsonNode message = BlockWireExampleTest.mutate(valid, random);
          Layout layout = convert(message);
          if (BlockKitValidator.check(Surface.MESSAGE, message).isEmpty()) {
            assertThat(readable(layout)).isNotEmpty();
          }
        });
  }
}
